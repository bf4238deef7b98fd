package org.nonos.mesh.admin.capsule;

import java.util.List;

/**
 * A capsule, as far as this node knows it.
 *
 * @param length bytes
 * @param held whether all of it is here
 * @param readableBytes from the beginning, without a gap
 */
public record CapsuleJson(
        String capsuleId,
        String name,
        String version,
        String publisher,
        long length,
        int chunks,
        int chunkBytes,
        int dataShards,
        int parityShards,
        String shardRoot,
        boolean held,
        long readableBytes,
        long publishedCycle,
        List<String> holders,
        long storedAtMillis,
        boolean pinned) {}
