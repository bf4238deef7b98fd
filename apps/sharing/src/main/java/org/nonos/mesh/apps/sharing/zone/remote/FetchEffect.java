package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;

/** What {@link FetchCore} wants done. A leg has at most one effect outstanding, and may answer any with {@code Lost}. */
sealed interface FetchEffect {
    /**
     * Answered by {@code Ready}.
     *
     * @param circuit tells apart the legs to one holder
     */
    record Open(long leg, Destination holder, int circuit) implements FetchEffect {}

    /** There is work for an idle leg. Answered by {@code Ready}, so that requests made meanwhile join the same batch. */
    record Resume(long leg) implements FetchEffect {}

    /** Send the batch, which may be empty, and read one reply. Follows only an input of the same leg; answered by {@code Received}. */
    record Exchange(long leg, List<ChunkId> batch, ChunkId expected) implements FetchEffect {}

    /** Ends an idle leg, and is not answered. */
    record Close(long leg) implements FetchEffect {}

    /** Ends a request; without a chunk if the fetch has failed. */
    record Complete(ChunkRequest request, Optional<PackChunk> chunk) implements FetchEffect {}

    /** Answered by {@code Tick} at this time of the steady clock. */
    record Wake(long dueMillis) implements FetchEffect {}
}
