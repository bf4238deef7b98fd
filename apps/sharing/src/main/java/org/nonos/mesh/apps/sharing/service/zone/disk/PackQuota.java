package org.nonos.mesh.apps.sharing.service.zone.disk;

import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.kit.store.DiskRoom;

/** Limits own and mirrored packs together, drafts included. Concurrent writers can exceed it by one chunk each. */
final class PackQuota {
    private final long quotaBytes;
    private final AtomicLong chunks = new AtomicLong();

    /** @param quotaBytes 0: none */
    PackQuota(long quotaBytes) {
        this.quotaBytes = quotaBytes == 0 ? Long.MAX_VALUE : quotaBytes;
    }

    /** @param count negative for chunks that are deleted */
    void addChunks(int count) {
        chunks.addAndGet(count);
    }

    long freeBytes() {
        return Math.max(0, quotaBytes - chunks.get() * ChunkSlots.BYTES);
    }

    void requireRoomForChunk() {
        if (freeBytes() < ChunkSlots.BYTES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "This does not fit the quota of " + DiskRoom.text(quotaBytes)
                            + " for zones. Withdraw a zone, or raise mesh.gateway.zones.quota-bytes.");
        }
    }
}
