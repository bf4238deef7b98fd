package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** Verified packs, by the hash of their zone. Thread-safe. */
public interface PackStore {

    /** A pack whose id and proofs are not known yet. Closing discards it unless it was committed. */
    interface Draft extends AutoCloseable {
        void append(byte[] content);

        /** A whole chunk that was appended, from any thread. Empty once the draft has ended, or if the store cannot read drafts. */
        default Optional<byte[]> read(int index) {
            return Optional.empty();
        }

        /** Writes what was appended to the disk, from any thread, so that {@link #commit} has less to wait for. */
        default void flush() {}

        /** Durable when it returns. */
        void commit(Bytes32 pack, IntFunction<byte[]> proofs);

        @Override
        void close();
    }

    /** Whether the pack is complete and durable, and no damage to it was seen. */
    boolean has(Bytes32 zone, Bytes32 pack);

    /** The index of the chunk that {@link #append} takes next; the number of chunks if the store {@link #has} the pack. */
    int storedChunks(Bytes32 zone, Bytes32 pack);

    /** Empty if the pack is incomplete, or the chunk damaged. The other chunks of a damaged pack stay readable. */
    Optional<PackChunk> read(Bytes32 zone, ChunkId id);

    /** Ignores any chunk but the next. The last one makes the pack durable; a restart drops an incomplete pack. */
    void append(Bytes32 zone, ChunkId id, PackChunk chunk, int packChunks);

    Draft newDraft(Bytes32 zone);

    /** Deletes the zone's other packs. */
    void retain(Bytes32 zone, Collection<Bytes32> packs);

    /** A copy. */
    Set<Bytes32> zones();

    long usedBytes();

    /** What may still be written. */
    long freeBytes();

    default ZoneReply serve(ZoneRequest.GetChunk request) {
        return read(request.zone().hash(), request.id())
                .<ZoneReply>map(ZoneReply.Chunk::new)
                .orElse(ZoneReply.Refusal.NOT_HELD);
    }

    default boolean hasAll(ZoneHead head) {
        Bytes32 zone = head.zone().hash();
        return head.packs().stream().allMatch(pack -> has(zone, pack));
    }
}
