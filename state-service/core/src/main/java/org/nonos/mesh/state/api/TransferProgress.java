package org.nonos.mesh.state.api;

/**
 * How far a fetch is.
 *
 * @param doneBytes content on the disk
 * @param readableBytes content on the disk from the beginning without a gap: may be read already
 * @param verifiedChunks chunks of content that came or were rebuilt, each checked against the manifest
 * @param rebuiltChunks those of them that were computed from parities
 * @param refusedShards answers that did not prove what they should have
 * @param reusedBytes content copied from a previous version since the node started; it is not stored
 * @param servedBytes counts the shards that others got from this fetch before it was complete; it is not stored
 * @param patchBytes the size of the patches that are fetched instead of the content; it is not stored
 * @param checkedBytes grows while the fetch checks or searches stored content, and is otherwise 0; it is not stored
 */
public record TransferProgress(
        long doneBytes,
        long totalBytes,
        long readableBytes,
        int verifiedChunks,
        int rebuiltChunks,
        int refusedShards,
        long reusedBytes,
        long servedBytes,
        long patchBytes,
        long checkedBytes) {

    /** Describes a fetch that is checking nothing. */
    public TransferProgress(
            long doneBytes,
            long totalBytes,
            long readableBytes,
            int verifiedChunks,
            int rebuiltChunks,
            int refusedShards,
            long reusedBytes,
            long servedBytes,
            long patchBytes) {
        this(
                doneBytes,
                totalBytes,
                readableBytes,
                verifiedChunks,
                rebuiltChunks,
                refusedShards,
                reusedBytes,
                servedBytes,
                patchBytes,
                0);
    }

    public TransferProgress checking(long bytes) {
        return new TransferProgress(
                doneBytes,
                totalBytes,
                readableBytes,
                verifiedChunks,
                rebuiltChunks,
                refusedShards,
                reusedBytes,
                servedBytes,
                patchBytes,
                bytes);
    }
}
