package org.nonos.mesh.apps.releases.signal;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Signals each change of an owned zone's labels or key. It compares the zone with what it has last signalled, so it covers every command,
 * and also a change that is delivered only after a restart. Renewals and changed files send nothing.
 */
public final class MoveAnnouncer {

    /** Followers wait for a patch only if the capsule is longer than this. */
    private static final long MAX_UNAWAITED_BYTES = 512 << 10;

    private final NodeRoles roles;
    private final SignalSender sender;
    private final RowTable<Bytes32> signalled;

    /** Holds each labelled zone as its followers know it, because they can verify only the old key after a rotation. It is also the zone's lock. */
    private final Map<Bytes32, AtomicReference<OwnedZone>> known = new ConcurrentHashMap<>();

    public MoveAnnouncer(NodeRoles roles, SignalSender sender, RowTable.Source tables) {
        this.roles = roles;
        this.sender = sender;
        this.signalled = tables.open(
                "signalled", new RowFormat<Bytes32>((digest, out) -> out.bytes32(digest), ByteReader::bytes32));
    }

    /** Tells the followers in the background that they need not wait for a patch. */
    public void announceUnpatched(LabelName name, Revision revision) {
        roles.owned()
                .withLabelledName(name.zone())
                .filter(_ -> revision.contents().bytes() > MAX_UNAWAITED_BYTES)
                .map(zone -> ZoneSignals.unpatched(zone.key(), name.label(), revision.capsule(), sender.untilCycle()))
                .ifPresent(signal -> sender.context().executor().execute(() -> sender.sendOnce(signal)));
    }

    /** Sends the zone's signal if one is due, and blocks until it has left. */
    public void announce(Bytes32 hash) {
        Optional<OwnedZone> zone = roles.owned().find(hash);
        if (zone.isEmpty()) {
            known.remove(hash);
            signalled.get(hash).ifPresent(_ -> signalled.remove(hash));
        } else if (!labelsOf(zone.get()).isEmpty() || signalled.get(hash).isPresent()) {
            AtomicReference<OwnedZone> before = known.computeIfAbsent(hash, _ -> new AtomicReference<>(zone.get()));
            synchronized (before) {
                roles.owned()
                        .find(hash)
                        .filter(it -> !it.isOvertaken() && announce(Objects.requireNonNull(before.get()), it))
                        .ifPresent(before::set);
            }
        }
    }

    /**
     * Returns whether nothing is left to do. A head that no other node has is signalled too, because this node may be the directory that
     * followers ask. It is signalled again once it has been delivered.
     */
    private boolean announce(OwnedZone before, OwnedZone zone) {
        ZoneVersion version = zone.published().version();
        boolean delivered = roles.ownerUpkeep()
                .delivered(zone.hash())
                .filter(it -> it.version().compareTo(version) >= 0)
                .isPresent();
        Bytes32 last = signalled.get(zone.hash()).orElse(Bytes32.ZERO);
        if (last.equals(digest(zone, true))) {
            return true;
        }
        Bytes32 next = digest(zone, delivered);
        if (last.equals(next) || !send(before, zone, version)) {
            return false;
        }
        try {
            signalled.put(zone.hash(), next);
        } catch (ZoneFailure _) {
            // The label has moved, so a full disk must not fail the command. The next visit repeats the signal.
        }
        return delivered;
    }

    private boolean send(OwnedZone before, OwnedZone zone, ZoneVersion version) {
        // Nobody can follow a zone before its first version.
        return version.equals(ZoneVersion.FIRST)
                || (Arrays.equals(before.keyBytes(), zone.keyBytes()) ? Stream.of(zone) : Stream.of(before, zone))
                        .allMatch(it -> sender.send(ZoneSignals.moved(it.key(), version, sender.untilCycle())));
    }

    private static Map<Label, LabelTarget> labelsOf(OwnedZone zone) {
        return zone.published()
                .open(zone.address())
                .asOptional()
                .map(ZoneContent::labels)
                .orElse(Map.of());
    }

    private static Bytes32 digest(OwnedZone zone, boolean delivered) {
        return Hashes.domain(
                "signalled-labels",
                new ByteWriter()
                        .text(zone.address().secretText())
                        .u63(zone.published().version().epoch())
                        .u8(delivered ? 1 : 0)
                        .toArray(),
                new ZoneContent(Optional.empty(), Optional.empty(), labelsOf(zone)).encodeSecret());
    }
}
