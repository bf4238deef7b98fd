package org.nonos.mesh.admin.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a {@link TransferJson} by the names of its components. One that is not set is null if it may be, and otherwise empty, 0 or false. */
public final class TransferJsonBuilder {
    private String transferId = "";
    private String capsuleId = "";
    private String state = "";
    private long doneBytes;
    private long totalBytes;
    private long readableBytes;
    private int verifiedChunks;
    private int rebuiltChunks;
    private int refusedShards;
    private @Nullable String failure;
    private List<String> holders = List.of();
    private long startedAtMillis;
    private @Nullable Long endedAtMillis;
    private String anonymity = "";
    private String profile = "";
    private int legsWanted;
    private List<LegJson> legs = List.of();
    private List<String> path = List.of();
    private String fare = "";
    private @Nullable String waitingFor;
    private long reusedBytes;
    private long servedBytes;
    private long patchBytes;
    private boolean direct;
    private long checkedBytes;

    public TransferJsonBuilder transferId(String transferId) {
        this.transferId = transferId;
        return this;
    }

    public TransferJsonBuilder capsuleId(String capsuleId) {
        this.capsuleId = capsuleId;
        return this;
    }

    public TransferJsonBuilder state(String state) {
        this.state = state;
        return this;
    }

    public TransferJsonBuilder doneBytes(long doneBytes) {
        this.doneBytes = doneBytes;
        return this;
    }

    public TransferJsonBuilder totalBytes(long totalBytes) {
        this.totalBytes = totalBytes;
        return this;
    }

    public TransferJsonBuilder readableBytes(long readableBytes) {
        this.readableBytes = readableBytes;
        return this;
    }

    public TransferJsonBuilder verifiedChunks(int verifiedChunks) {
        this.verifiedChunks = verifiedChunks;
        return this;
    }

    public TransferJsonBuilder rebuiltChunks(int rebuiltChunks) {
        this.rebuiltChunks = rebuiltChunks;
        return this;
    }

    public TransferJsonBuilder refusedShards(int refusedShards) {
        this.refusedShards = refusedShards;
        return this;
    }

    public TransferJsonBuilder failure(@Nullable String failure) {
        this.failure = failure;
        return this;
    }

    public TransferJsonBuilder holders(List<String> holders) {
        this.holders = holders;
        return this;
    }

    public TransferJsonBuilder startedAtMillis(long startedAtMillis) {
        this.startedAtMillis = startedAtMillis;
        return this;
    }

    public TransferJsonBuilder endedAtMillis(@Nullable Long endedAtMillis) {
        this.endedAtMillis = endedAtMillis;
        return this;
    }

    public TransferJsonBuilder anonymity(String anonymity) {
        this.anonymity = anonymity;
        return this;
    }

    public TransferJsonBuilder profile(String profile) {
        this.profile = profile;
        return this;
    }

    public TransferJsonBuilder legsWanted(int legsWanted) {
        this.legsWanted = legsWanted;
        return this;
    }

    public TransferJsonBuilder legs(List<LegJson> legs) {
        this.legs = legs;
        return this;
    }

    public TransferJsonBuilder path(List<String> path) {
        this.path = path;
        return this;
    }

    public TransferJsonBuilder fare(String fare) {
        this.fare = fare;
        return this;
    }

    public TransferJsonBuilder waitingFor(@Nullable String waitingFor) {
        this.waitingFor = waitingFor;
        return this;
    }

    public TransferJsonBuilder reusedBytes(long reusedBytes) {
        this.reusedBytes = reusedBytes;
        return this;
    }

    public TransferJsonBuilder servedBytes(long servedBytes) {
        this.servedBytes = servedBytes;
        return this;
    }

    public TransferJsonBuilder patchBytes(long patchBytes) {
        this.patchBytes = patchBytes;
        return this;
    }

    public TransferJsonBuilder direct(boolean direct) {
        this.direct = direct;
        return this;
    }

    public TransferJsonBuilder checkedBytes(long checkedBytes) {
        this.checkedBytes = checkedBytes;
        return this;
    }

    public TransferJson build() {
        return new TransferJson(
                transferId,
                capsuleId,
                state,
                doneBytes,
                totalBytes,
                readableBytes,
                verifiedChunks,
                rebuiltChunks,
                refusedShards,
                failure,
                holders,
                startedAtMillis,
                endedAtMillis,
                anonymity,
                profile,
                legsWanted,
                legs,
                path,
                fare,
                waitingFor,
                reusedBytes,
                servedBytes,
                patchBytes,
                direct,
                checkedBytes);
    }
}
