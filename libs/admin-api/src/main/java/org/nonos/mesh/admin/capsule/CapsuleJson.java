package org.nonos.mesh.admin.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A capsule, as far as this node knows it.
 *
 * @param length bytes
 * @param held whether all of it is here
 * @param readableBytes from the beginning, without a gap
 * @param proof what its publisher has attached; null for a capsule without a proof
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
        boolean pinned,
        @Nullable AttachedProofJson proof) {

    /** Describes a capsule without a proof. */
    public CapsuleJson(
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
            boolean pinned) {
        this(
                capsuleId,
                name,
                version,
                publisher,
                length,
                chunks,
                chunkBytes,
                dataShards,
                parityShards,
                shardRoot,
                held,
                readableBytes,
                publishedCycle,
                holders,
                storedAtMillis,
                pinned,
                null);
    }
}
