package org.nonos.mesh.apps.sharing.zone.message;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.ZoneHead;

/** The answers to a {@link ZoneRequest}. */
public sealed interface ZoneReply {

    /** What was sent is stored. */
    record Done() implements ZoneReply {}

    /**
     * @param head empty if it is the one that the request knows
     * @param holds whether this node has all of its packs
     */
    record Head(Optional<ZoneHead> head, boolean holds, List<Holder> holders) implements ZoneReply {}

    /** @param chunks how many the mirror has of each pack; a complete pack is on its disk */
    record Stored(List<Integer> chunks) implements ZoneReply {}

    record Chunk(PackChunk chunk) implements ZoneReply {}

    record Quota(long quotaBytes, long usedBytes) implements ZoneReply {}

    /**
     * @param head the last whose packs the mirror has, even if the zone is withdrawn
     * @param sealed empty if the owner has left no key
     */
    record Key(ZoneHead head, byte[] sealed) implements ZoneReply {}

    record Web(WebAddress address) implements ZoneReply {}

    /**
     * One page of reports, which the reader must verify. More may follow a full page.
     *
     * @param overflow whether the node has had no room for the report of a follower that may still be running
     */
    record Reports(List<SealedReport> reports, long cursor, boolean overflow) implements ZoneReply {
        public static final int PAGE_SIZE = 60;
    }

    /** The stream stays open. */
    enum Refusal implements ZoneReply {
        NOT_UNDERSTOOD,
        NOT_HELD,
        NO_CONSENT,
        /** The quota has no room. */
        FULL,
        OUTDATED,
        BUSY,
        INVALID,
        /** The node's disk is full, read-only or broken.  */
        STORAGE_FAILED
    }
}
