package org.nonos.mesh.apps.releases.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.CarriedHeads;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneHead;

/** Remembers the last file of each label, and keeps its capsules until the next file replaces them or its head expires. */
public final class ReceivedLabels {

    static final int MAX_LABELS = 256;

    private static final String OWNER_PREFIX = "file:";

    /** @param name stands for the capsule in holder records; it is the alias of a private one */
    record Copy(Bytes32 capsule, Bytes32 name) {}

    /** @param copies are the release and its approvals */
    record Row(Bytes32 zone, Label label, CarrierSignals signals, List<Copy> copies, boolean listed) {

        Set<Bytes32> capsules() {
            return copies.stream().map(Copy::capsule).collect(Collectors.toSet());
        }

        Bytes32 key() {
            return Hashes.domain("received-label", zone.toArray(), label.text().getBytes(UTF_8));
        }

        /** The node may have no name for the zone, and the zone's hash is not for everybody who can list capsules. */
        String owner() {
            return OWNER_PREFIX + label.text() + "-" + key().hex().substring(0, 16);
        }
    }

    private static final RowFormat<Row> FORMAT = new RowFormat<>(
            (it, out) -> {
                out.bytes32(it.zone())
                        .text(it.label().text())
                        .bytes32(it.signals().secret());
                Fields.writeList(
                        out, it.copies(), copy -> out.bytes32(copy.capsule()).bytes32(copy.name()));
                out.u8(it.listed() ? 1 : 0);
            },
            in -> new Row(
                    in.bytes32(),
                    new Label(in.text(RowFormat.MAX_LENGTH)),
                    new CarrierSignals(in.bytes32()),
                    Fields.readList(in, 2, () -> new Copy(in.bytes32(), in.bytes32())),
                    in.flag()));

    private final ZoneContext context;
    private final CarriedHeads heads;
    private final FileCapsules capsules;
    private final RowTable<Row> rows;
    private boolean reconciled;

    public ReceivedLabels(ZoneContext context, CarriedHeads heads, FileCapsules capsules, RowTable.Source tables) {
        this.context = context;
        this.heads = heads;
        this.capsules = capsules;
        this.rows = tables.openConcealed("received-labels", FORMAT);
    }

    Stream<Row> all() {
        return rows.values();
    }

    /** Returns the names under which this node now offers what the zone's files have brought. */
    Stream<Bytes32> offeredNames(Bytes32 zone) {
        return all().filter(it -> it.zone().equals(zone) && it.listed())
                .flatMap(it -> it.copies().stream())
                .filter(it -> capsules.isOffered(it.capsule()))
                .map(Copy::name);
    }

    /** Returns whether the label's last file has brought the same capsules. */
    boolean contains(Row row) {
        return rows.get(row.key())
                .filter(it -> it.capsules().equals(row.capsules()))
                .isPresent();
    }

    /** Runs the storing of the capsules, and replaces the label's last file only if that succeeds. No other file comes between the head's check and its storing. */
    synchronized void replace(Row row, Supplier<ZoneHead> checkedHead, Runnable store) {
        ZoneHead head = checkedHead.get();
        Optional<Row> before = rows.get(row.key());
        if (before.isEmpty() && rows.keys().size() >= MAX_LABELS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node keeps the files of " + MAX_LABELS
                            + " labels already. It takes others when those have expired.");
        }
        Set<Bytes32> both = new HashSet<>(row.capsules());
        before.ifPresent(it -> both.addAll(it.capsules()));
        try {
            capsules.claim(
                    row.owner(),
                    both,
                    row.listed() || before.filter(Row::listed).isPresent());
            store.run();
            rows.put(row.key(), row);
            heads.put(new CarriedHeads.Carried(head, context.nowMillis(), row.listed()));
        } finally {
            // If this last claim fails too, the next sweep repeats it.
            boolean wasReconciled = reconciled;
            reconciled = false;
            Optional<Row> kept = rows.get(row.key());
            capsules.claim(
                    row.owner(),
                    kept.map(Row::capsules).orElse(Set.of()),
                    kept.filter(Row::listed).isPresent());
            reconciled = wasReconciled;
        }
    }

    /** Forgets the files whose heads have expired or are denied, and corrects the claims that a crash has left behind. */
    public synchronized void sweep() {
        for (Row row : all().toList()) {
            if (heads.find(row.zone())
                    .filter(it -> it.head().expiresAtMillis() > context.confirmedMillis())
                    .isEmpty()) {
                reconciled = false;
                heads.remove(row.zone());
                rows.remove(row.key());
            }
        }
        if (!reconciled) {
            Set<String> owners = all().map(Row::owner).collect(Collectors.toSet());
            capsules.owners().stream()
                    .filter(it -> it.startsWith(OWNER_PREFIX) && !owners.contains(it))
                    .forEach(it -> capsules.claim(it, Set.of(), false));
            all().forEach(it -> capsules.claim(it.owner(), it.capsules(), it.listed()));
            reconciled = true;
        }
    }
}
