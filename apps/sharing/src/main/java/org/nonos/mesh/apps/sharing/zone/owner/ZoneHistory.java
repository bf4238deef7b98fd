package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneVersion;

/** The versions of each named zone that its owner can publish again. No head lists their packs, and no reader is served them. */
public final class ZoneHistory {
    /** From the moment that a version is replaced. */
    public static final long KEPT_MILLIS = 30 * Intervals.DAY;

    private static final int MAX_VERSIONS = 1_024;

    /** These stay when there are too many, however briefly they lasted. */
    private static final int NEWEST_VERSIONS = 64;

    private static final RowFormat<List<Version>> FORMAT = new RowFormat<>(
            (all, out) -> Fields.writeList(out, all, it -> it.write(out)),
            in -> Fields.readList(in, MAX_VERSIONS, () -> Version.read(in)));

    /** @param replacedAtMillis 0 for the newest */
    public record Version(
            ZoneVersion number, long signedAtMillis, long replacedAtMillis, int entries, long bytes, Snapshot files) {
        private void write(ByteWriter out) {
            out.u32(number.epoch())
                    .u32(number.revision())
                    .u63(signedAtMillis)
                    .u63(replacedAtMillis)
                    .u32(entries)
                    .u63(bytes)
                    .var(new ZoneContent(Optional.of(files), Optional.empty(), Map.of()).encodeSecret());
        }

        private static Version read(ByteReader in) {
            return new Version(
                    new ZoneVersion(in.u32(), in.u32()),
                    in.u63(),
                    in.u63(),
                    (int) in.u32(),
                    in.u63(),
                    RowFormat.stored(ZoneContent.decode(in.var(RowFormat.MAX_LENGTH)))
                            .files()
                            .orElseThrow());
        }

        private Version replacedAt(long millis) {
            return new Version(number, signedAtMillis, millis, entries, bytes, files);
        }
    }

    private final ZoneContext context;
    private final RowTable<List<Version>> table;
    private final PackStore packs;
    private final long budgetBytes;

    /** @param budgetBytes for each zone, beyond what its current version needs */
    public ZoneHistory(ZoneContext context, RowTable.Source tables, PackStore packs, long budgetBytes) {
        this.context = context;
        this.table = tables.open("history", FORMAT);
        this.packs = packs;
        this.budgetBytes = budgetBytes;
    }

    public long budgetBytes() {
        return budgetBytes;
    }

    /** Newest first. */
    public List<Version> of(Bytes32 zone) {
        return table.get(zone).orElse(List.of());
    }

    /** Records the files of the zone's head, if they are new and on this disk. */
    synchronized void add(OwnedZone zone) {
        WrittenVersion written = zone.written().with(zone.content());
        Optional<Snapshot> files = written.content().files();
        List<Version> all = new ArrayList<>(of(zone.hash()));
        if (zone.name().isEmpty()
                || files.isEmpty()
                || !packs.hasAll(zone.head())
                || files.equals(all.stream().findFirst().map(Version::files))) {
            return;
        }
        all.replaceAll(it ->
                it.replacedAtMillis() == 0 ? it.replacedAt(Math.max(context.nowMillis(), it.signedAtMillis())) : it);
        renumber(zone.head().version(), all);
        all.addFirst(new Version(
                zone.head().version(),
                zone.head().signedAtMillis(),
                0,
                written.entries(),
                written.bytes(),
                files.get()));
        if (all.size() > MAX_VERSIONS) {
            all.remove(Collections.min(
                    all.subList(NEWEST_VERSIONS, all.size()),
                    Comparator.comparingLong(it -> it.replacedAtMillis() - it.signedAtMillis())));
        }
        save(zone.hash(), all);
    }

    /** Two machines may have given one number to different files. The one that readers never saw gets the next free number. */
    private static void renumber(ZoneVersion number, List<Version> all) {
        long free =
                1 + all.stream().mapToLong(it -> it.number().revision()).max().orElse(0);
        all.replaceAll(it -> it.number().equals(number)
                ? new Version(
                        new ZoneVersion(number.epoch(), free),
                        it.signedAtMillis(),
                        it.replacedAtMillis(),
                        it.entries(),
                        it.bytes(),
                        it.files())
                : it);
    }

    /**
     * Drops what is too old, or exceeds the budget or half of the free disk. Returns the packs to keep.
     *
     * @param needed the packs that are kept anyway
     */
    synchronized Set<Bytes32> prune(Bytes32 zone, Set<Bytes32> needed) {
        List<Version> all = of(zone);
        long leftBytes =
                all.isEmpty() ? 0 : Math.min(budgetBytes, packs.freeBytes() / 2 + bytesBeyond(zone, all, needed) / 2);
        Set<Bytes32> used = new HashSet<>(needed);
        List<Version> kept = new ArrayList<>();
        for (Version version : all) {
            long bytes = bytesBeyond(zone, List.of(version), used);
            if (bytes <= leftBytes
                    && (version.replacedAtMillis() == 0
                            || context.confirmedMillis() < version.replacedAtMillis() + KEPT_MILLIS)) {
                leftBytes -= bytes;
                used.addAll(version.files().packs());
                kept.add(version);
            }
        }
        if (kept.size() < all.size()) {
            save(zone, kept);
        }
        return used;
    }

    private long bytesBeyond(Bytes32 zone, List<Version> versions, Set<Bytes32> counted) {
        return PackChunk.BYTES
                * versions.stream()
                        .flatMap(it -> it.files().packs().stream())
                        .distinct()
                        .filter(it -> !counted.contains(it))
                        .mapToLong(it -> packs.storedChunks(zone, it))
                        .sum();
    }

    private void save(Bytes32 zone, List<Version> all) {
        try {
            table.put(zone, List.copyOf(all));
        } catch (ZoneFailure e) {
            // A full disk must neither fail a change that is stored already, nor keep packs from being deleted.
        }
    }

    synchronized void purge(Bytes32 zone) {
        table.remove(zone);
    }
}
