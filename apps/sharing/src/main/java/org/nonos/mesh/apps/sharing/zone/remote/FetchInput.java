package org.nonos.mesh.apps.sharing.zone.remote;

import org.nonos.mesh.apps.sharing.zone.message.PackChunk;

/** What {@link FetchCore} is told by its callers, its legs and its timer. */
sealed interface FetchInput {
    /** The chunk will be needed soon. Legs that are open fetch it; none is opened for it. */
    record Request(ChunkRequest request) implements FetchInput {}

    /** A caller now waits for a chunk that it has requested. */
    record Await(ChunkRequest request) implements FetchInput {}

    record Cancel(ChunkRequest request) implements FetchInput {}

    /** A leg has been opened or resumed. */
    record Ready(long leg) implements FetchInput {}

    /** The chunk that the leg expected has come, and is verified. */
    record Received(long leg, PackChunk chunk) implements FetchInput {}

    /** A leg has ended: by a false chunk if its holder has lied, otherwise by a refusal or a broken stream. */
    record Lost(long leg, boolean lied) implements FetchInput {}

    /** The node's line is slow, and bytes are trickling in. This comes before another input. */
    record LineSlow() implements FetchInput {}

    record Tick(long dueMillis) implements FetchInput {}
}
