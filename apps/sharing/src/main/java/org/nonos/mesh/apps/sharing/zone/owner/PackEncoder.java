package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.PackSink;

/** Stores packs as capsules. The shard tree commits to parities, which are hashed but not stored. */
final class PackEncoder implements PackSink, AutoCloseable {
    private static final Coding CODING = Coding.FOUR_PLUS_TWO;

    /** Hashing takes longer than all else that a writer does, so this many generations are hashed on other threads. */
    private static final int MAX_HASHING = 8;

    private static final long FLUSH_BYTES = 32L << 20;

    private final PackStore store;
    private final Bytes32 zone;
    private final ZoneContext context;
    private final EarlyUpload early;
    private final List<byte[]> generation = new ArrayList<>();
    private final List<CompletableFuture<List<Bytes32>>> hashes = new ArrayList<>();
    private PackStore.@Nullable Draft draft;
    private CompletableFuture<?> flushing = CompletableFuture.completedFuture(true);
    private long length;

    PackEncoder(PackStore store, Bytes32 zone, ZoneContext context, EarlyUpload early) {
        this.store = store;
        this.zone = zone;
        this.context = context;
        this.early = early;
    }

    @Override
    public void append(byte[] chunk) {
        if (draft == null) {
            draft = store.newDraft(zone);
        }
        draft.append(chunk);
        length += chunk.length;
        early.appended(draft);
        if (length % FLUSH_BYTES == 0 && flushing.isDone()) {
            flushing = CompletableFuture.runAsync(draft::flush, context.executor());
        }
        generation.add(chunk);
        if (generation.size() == CODING.dataShards()) {
            hashGeneration();
        }
    }

    private void hashGeneration() {
        int number = hashes.size();
        if (number >= MAX_HASHING) {
            hashes.get(number - MAX_HASHING).join();
        }
        ShardLayout layout = new ShardLayout(length, CODING);
        List<byte[]> chunks = List.copyOf(generation);
        hashes.add(CompletableFuture.supplyAsync(
                () -> ShardLayout.hashes(layout.shards(number, chunks)), context.executor()));
        generation.clear();
    }

    @Override
    public Bytes32 finishPack() {
        if (!generation.isEmpty()) {
            hashGeneration();
        }
        ShardLayout layout = new ShardLayout(length, CODING);
        ShardTree tree = new ShardTree(hashes.stream()
                .map(CompletableFuture::join)
                .map(ShardTree::leaf)
                .toList());
        Manifest manifest = PackSink.manifest(layout, tree.root(), context.random());
        Objects.requireNonNull(draft).commit(manifest.capsuleId(), index -> {
            int number = index / CODING.dataShards();
            List<Bytes32> neighbours = new ArrayList<>(hashes.get(number).join());
            neighbours.remove(index % CODING.dataShards());
            return new PackChunk.Proof(layout.chunkLength(index), manifest.encode(), neighbours, tree.path(number))
                    .encode();
        });
        early.committed(manifest.capsuleId());
        close();
        return manifest.capsuleId();
    }

    @Override
    public void close() {
        if (draft != null) {
            draft.close();
        }
        draft = null;
        hashes.clear();
        length = 0;
    }
}
