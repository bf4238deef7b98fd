package org.nonos.mesh.apps.sharing.zone.message;

import java.util.function.Predicate;
import org.nonos.mesh.apps.sharing.zone.Intervals;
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
        return sign(subject(head), nowMillis, signer);
    }

    /** A mirror's word that it stores the zone under a ticket. Directories do not pass it on. */
    public static Holder voucher(ZoneHead head, long nowMillis, Signer signer) {
        return sign(ticketed(head), nowMillis, signer);
    }

    private static Holder sign(Bytes32 subject, long nowMillis, Signer signer) {
        long minute = nowMillis / Intervals.MINUTE;
        return Holder.sign(subject, minute, minute + LIFETIME_MINUTES, signer);
    }

    /** Selects the records for this head's packs that are valid at that time, and end soon enough. */
    public static Predicate<Holder> validFor(ZoneHead head, long atMillis) {
        return valid(subject(head), atMillis);
    }

    public static Predicate<Holder> vouchesFor(ZoneHead head, long atMillis) {
        return valid(ticketed(head), atMillis);
    }

    private static Bytes32 ticketed(ZoneHead head) {
        return Hashes.domain("zone-ticketed", head.zone().toArray());
    }

    private static Predicate<Holder> valid(Bytes32 subject, long atMillis) {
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
