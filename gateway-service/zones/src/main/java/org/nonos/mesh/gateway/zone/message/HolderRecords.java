package org.nonos.mesh.gateway.zone.message;

import java.util.function.Predicate;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneHead;

/** Holder records for a zone's packs. They count minutes since 1970, where those of capsules count proof cycles. */
public final class HolderRecords {
    public static final int MAX_PER_ZONE = 32;

    private static final long LIFETIME_MINUTES = 4 * Intervals.DAY / Intervals.MINUTE;

    private HolderRecords() {}

    public static Holder sign(ZoneHead head, long nowMillis, Signer signer) {
        long minute = nowMillis / Intervals.MINUTE;
        return Holder.sign(subject(head), minute, minute + LIFETIME_MINUTES, signer);
    }

    /** Selects the records for this head's packs that are valid at that time, and end soon enough. */
    public static Predicate<Holder> validFor(ZoneHead head, long atMillis) {
        Bytes32 subject = subject(head);
        long minute = atMillis / Intervals.MINUTE;
        return it -> it.capsuleId().equals(subject)
                && it.untilCycle() >= minute
                && it.untilCycle() <= minute + 2 * LIFETIME_MINUTES;
    }

    private static Bytes32 subject(ZoneHead head) {
        ByteWriter out = new ByteWriter().bytes(head.zone().toArray());
        head.packs().forEach(out::bytes32);
        return Hashes.domain("zone-packs", out.toArray());
    }
}
