package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A chunk that a fetch lacks, as a holder's index describes it.
 *
 * @param index its number in the capsule, counted over all generations
 * @param checksum only a hint, since the manifest does not commit to it
 * @param hash proved against the manifest's shard root
 */
public record MissingChunk(int index, long checksum, Bytes32 hash) {}
