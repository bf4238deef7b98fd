package org.nonos.mesh.admin.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a {@link CapsuleJson} by the names of its components. One that is not set is null if it may be, and otherwise empty, 0 or false. */
public final class CapsuleJsonBuilder {
    private String capsuleId = "";
    private String name = "";
    private String version = "";
    private String publisher = "";
    private long length;
    private int chunks;
    private int chunkBytes;
    private int dataShards;
    private int parityShards;
    private String shardRoot = "";
    private boolean held;
    private long readableBytes;
    private long publishedCycle;
    private List<String> holders = List.of();
    private long storedAtMillis;
    private boolean pinned;
    private @Nullable AttachedProofJson proof;
    private List<String> owners = List.of();
    private boolean offered;
    private boolean pinnedByOperator;
    private String visibility = Visibility.PUBLIC;
    private boolean withdrawn;

    public CapsuleJsonBuilder capsuleId(String capsuleId) {
        this.capsuleId = capsuleId;
        return this;
    }

    public CapsuleJsonBuilder name(String name) {
        this.name = name;
        return this;
    }

    public CapsuleJsonBuilder version(String version) {
        this.version = version;
        return this;
    }

    public CapsuleJsonBuilder publisher(String publisher) {
        this.publisher = publisher;
        return this;
    }

    public CapsuleJsonBuilder length(long length) {
        this.length = length;
        return this;
    }

    public CapsuleJsonBuilder chunks(int chunks) {
        this.chunks = chunks;
        return this;
    }

    public CapsuleJsonBuilder chunkBytes(int chunkBytes) {
        this.chunkBytes = chunkBytes;
        return this;
    }

    public CapsuleJsonBuilder dataShards(int dataShards) {
        this.dataShards = dataShards;
        return this;
    }

    public CapsuleJsonBuilder parityShards(int parityShards) {
        this.parityShards = parityShards;
        return this;
    }

    public CapsuleJsonBuilder shardRoot(String shardRoot) {
        this.shardRoot = shardRoot;
        return this;
    }

    public CapsuleJsonBuilder held(boolean held) {
        this.held = held;
        return this;
    }

    public CapsuleJsonBuilder readableBytes(long readableBytes) {
        this.readableBytes = readableBytes;
        return this;
    }

    public CapsuleJsonBuilder publishedCycle(long publishedCycle) {
        this.publishedCycle = publishedCycle;
        return this;
    }

    public CapsuleJsonBuilder holders(List<String> holders) {
        this.holders = holders;
        return this;
    }

    public CapsuleJsonBuilder storedAtMillis(long storedAtMillis) {
        this.storedAtMillis = storedAtMillis;
        return this;
    }

    public CapsuleJsonBuilder pinned(boolean pinned) {
        this.pinned = pinned;
        return this;
    }

    public CapsuleJsonBuilder proof(@Nullable AttachedProofJson proof) {
        this.proof = proof;
        return this;
    }

    public CapsuleJsonBuilder owners(List<String> owners) {
        this.owners = owners;
        return this;
    }

    public CapsuleJsonBuilder offered(boolean offered) {
        this.offered = offered;
        return this;
    }

    public CapsuleJsonBuilder pinnedByOperator(boolean pinnedByOperator) {
        this.pinnedByOperator = pinnedByOperator;
        return this;
    }

    public CapsuleJsonBuilder visibility(String visibility) {
        this.visibility = visibility;
        return this;
    }

    public CapsuleJsonBuilder withdrawn(boolean withdrawn) {
        this.withdrawn = withdrawn;
        return this;
    }

    public CapsuleJson build() {
        return new CapsuleJson(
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
                proof,
                owners,
                offered,
                pinnedByOperator,
                visibility,
                withdrawn);
    }
}
