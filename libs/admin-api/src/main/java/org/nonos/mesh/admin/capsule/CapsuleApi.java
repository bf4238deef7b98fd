package org.nonos.mesh.admin.capsule;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.PagedList;

/** The calls for publishing, fetching and storing capsules. */
public final class CapsuleApi {

    /** With two parities, the coding for three circuits. */
    public static final int DEFAULT_DATA_SHARDS = 4;

    private CapsuleApi() {}

    /** Lists the capsules that the node knows. {@link PagedList#where} takes {@code publisher}, {@code name}, {@code held} and {@code order}. */
    public static PagedList<CapsuleJson> list() {
        return new PagedList<>(CapsuleJson.class, "capsules");
    }

    /** Lists the patches that the node knows, which {@link #list} leaves out. */
    public static PagedList<CapsuleJson> patches() {
        return new PagedList<>(CapsuleJson.class, "patches");
    }

    /** One capsule. */
    public static Call<CapsuleJson> show(String capsuleId) {
        return Call.get(CapsuleJson.class, "capsules/{id}", capsuleId);
    }

    /** As {@link #show}; the node looks up a manifest that it lacks, and fetches no content. */
    public static Call<CapsuleJson> find(String capsuleId) {
        return show(capsuleId).query("fetch", true).timeout(Duration.ofSeconds(75));
    }

    /** Publishes bytes as a public capsule. */
    public static Call<PublishedJson> publish(byte[] content, String name, String version) {
        return publish(HttpRequest.BodyPublishers.ofByteArray(content), name, version, DEFAULT_DATA_SHARDS);
    }

    /** Publishes a file or stream of any length, coded with 4 or 6 data shards. */
    public static Call<PublishedJson> publish(
            HttpRequest.BodyPublisher content, String name, String version, int dataShards) {
        // A disk takes a mebibyte in a second, however slow; whoever writes into a pipe may take a day.
        long length = content.contentLength();
        Duration timeout = length < 0 ? Duration.ofDays(1) : Call.LONG_TIMEOUT.plusSeconds(length >> 20);
        return Call.post(PublishedJson.class, "capsules")
                .query("name", name)
                .query("version", version)
                .query("dataShards", dataShards, DEFAULT_DATA_SHARDS)
                .bytes(content)
                .timeout(timeout);
    }

    /** Attaches a proof to a {@link #publish} call. The bytes come from {@code AttachedProof.encode()} in the proof library. */
    public static Call<PublishedJson> withProof(Call<PublishedJson> publish, byte[] proof) {
        return publish.query("proof", Base64.getUrlEncoder().withoutPadding().encodeToString(proof));
    }

    /**
     * Makes a call fail with {@code proof-required} unless the capsule has a proof under one of these names. It applies to showing, fetching,
     * reading, running and serving a capsule. An empty list requires nothing.
     */
    public static <T> Call<T> requiring(Call<T> call, List<String> names) {
        Call<T> guarded = call;
        for (String name : names) {
            guarded = guarded.query("require", name);
        }
        return guarded;
    }

    /** Starts a fetch, or returns the one that runs; {@code conflict} if the node holds the capsule. */
    public static Call<TransferJson> fetch(String capsuleId, FetchOptions options) {
        return Call.post(TransferJson.class, "capsules/{id}/fetch", capsuleId)
                .query("fare", options.fare())
                .query("atMost", options.atMost())
                .query("legs", options.legs(), 0)
                .query("profile", options.profile(), FetchOptions.DEFAULT.profile())
                .query("unlisted", options.unlisted(), false)
                .query("direct", options.direct(), false)
                .repeatable();
    }

    /**
     * Starts an unlisted fetch that nobody is waiting for. If it would exceed the monthly traffic limit, its transfer fails before it
     * downloads.
     */
    public static Call<TransferJson> fetchWithinTrafficLimit(String capsuleId) {
        return fetch(capsuleId, FetchOptions.UNLISTED).query("postpone", true);
    }

    /**
     * Does the same, but may fetch only the patches from an earlier version. Their holders learn that the anonymous reader has that
     * version. Nodes without patches refuse this call with {@code unknown-parameter}.
     */
    public static Call<TransferJson> fetchUpdate(String capsuleId, String baseId) {
        return fetchWithinTrafficLimit(capsuleId).query("base", baseId);
    }

    /** Tells all holders to stop serving a capsule that the node has published. */
    public static Call<CapsuleJson> withdraw(String capsuleId) {
        return Call.post(CapsuleJson.class, "capsules/{id}/withdraw", capsuleId)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Ends a fetch; received data is kept. */
    public static Call<NoContent> cancelFetch(String capsuleId) {
        return Call.delete("capsules/{id}/fetch", capsuleId);
    }

    /** The bytes of a capsule that the node holds. */
    public static Call<Content> content(String capsuleId) {
        return Call.get(Content.class, "capsules/{id}/content", capsuleId);
    }

    /** The verified beginning of a capsule that is still being fetched. */
    public static Call<Content> partialContent(String capsuleId) {
        return content(capsuleId).query("partial", true);
    }

    /**
     * Some bytes of a capsule, fewer at its end. What the node lacks is fetched in whole generations (256 or 384 KiB), anew for each
     * call, and nobody is told. {@link #find} gives the capsule's length.
     *
     * @throws IllegalArgumentException unless the offset is at least 0 and the length at least 1
     */
    public static Call<Content> range(String capsuleId, long offset, long length) {
        if (offset < 0 || length < 1) {
            throw new IllegalArgumentException(
                    "the range of " + length + " bytes from offset " + offset + " is not valid");
        }
        long last = offset + Math.min(length - 1, Long.MAX_VALUE - offset);
        return content(capsuleId).query("fetch", true).header("Range", "bytes=" + offset + "-" + last);
    }

    /** Deletes the node's copy. */
    public static Call<NoContent> remove(String capsuleId) {
        return Call.delete("capsules/{id}", capsuleId);
    }

    /** Deletes the node's copy; with {@code force}, it does so even if a label of this node points to the capsule. */
    public static Call<NoContent> remove(String capsuleId, boolean force) {
        return remove(capsuleId).query("force", force, false);
    }

    /** Protects a capsule from eviction. */
    public static Call<NoContent> pin(String capsuleId) {
        return Call.put(NoContent.class, "capsules/{id}/pin", capsuleId);
    }

    /** Allows a capsule to be evicted. */
    public static Call<NoContent> unpin(String capsuleId) {
        return Call.delete("capsules/{id}/pin", capsuleId);
    }

    /** Fetches, the newest first. */
    public static PagedList<TransferJson> transfers() {
        return new PagedList<>(TransferJson.class, "transfers");
    }

    /** One fetch. */
    public static Call<TransferJson> transfer(String transferId) {
        return Call.get(TransferJson.class, "transfers/{id}", transferId);
    }

    /** Disk usage and limits. */
    public static Call<StorageJson> storage() {
        return Call.get(StorageJson.class, "storage");
    }

    /** Evicts or refuses as publishing so many bytes would; reserves nothing. */
    public static Call<NoContent> makeRoom(long bytes) {
        return Call.post(NoContent.class, "storage/room").query("bytes", bytes).repeatable();
    }
}
