package org.nonos.mesh.state.service.transfer;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.storage.ShardSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the SHA-256 of a stored capsule. Each chunk is checked for damage as it is read, so a damaged disk is never
 * blamed on the publisher.
 */
final class ContentHasher implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ContentHasher.class);

    /** After 4 MiB the writes of other fetches get their turn. */
    private static final int CHUNKS_PER_TURN = 64;

    private final Manifest manifest;
    private final ShardSource shards;
    private final ExecutorService threads;
    private final Consumer<StateInput> inbox;
    private final MessageDigest digest = Hashes.newSha256();
    private final ReadProgress progress;
    private int next;

    ContentHasher(Manifest manifest, ShardSource shards, ExecutorService threads, Consumer<StateInput> inbox) {
        this.manifest = manifest;
        this.shards = shards;
        this.threads = threads;
        this.inbox = inbox;
        this.progress = new ReadProgress(manifest.capsuleId(), inbox);
    }

    @Override
    public void run() {
        ShardLayout layout = manifest.description().layout();
        try {
            for (int end = Math.min(layout.chunks(), next + CHUNKS_PER_TURN); next < end; next++) {
                digest.update(shards.undamagedChunk(manifest.capsuleId(), layout, next)
                        .orElseThrow(() -> new IOException("a chunk is missing or damaged")));
                progress.add(layout.chunkLength(next));
            }
            if (next < layout.chunks()) {
                threads.execute(this);
            } else {
                inbox.accept(new StateInput.ContentHashed(manifest, Optional.of(Bytes32.of(digest.digest()))));
            }
        } catch (IOException | RuntimeException e) {
            // A node that is stopping hashes the capsule again after its next start.
            if (!threads.isShutdown()) {
                LOG.warn("a capsule cannot be compared with its proof: {}", e.getMessage());
                inbox.accept(new StateInput.ContentHashed(manifest, Optional.empty()));
            }
        }
    }
}
