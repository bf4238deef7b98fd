package org.nonos.mesh.admin.zone;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a {@link ReadJson} by the names of its components. One that is not set is null if it may be, and otherwise empty, 0 or false. */
public final class ReadJsonBuilder {
    private String readId = "";
    private String kind = "";
    private @Nullable String target;
    private String path = "";
    private @Nullable String zoneId;
    private @Nullable String version;
    private long expiresAtMillis;
    private boolean confirmed;
    private String contentId = "";
    private int entries;
    private long bytes;
    private long fetchedBytes;
    private Map<String, String> labels = Map.of();
    private @Nullable String failure;
    private @Nullable String directMirror;
    private long confirmedTimeMillis;

    public ReadJsonBuilder readId(String readId) {
        this.readId = readId;
        return this;
    }

    public ReadJsonBuilder kind(String kind) {
        this.kind = kind;
        return this;
    }

    public ReadJsonBuilder target(@Nullable String target) {
        this.target = target;
        return this;
    }

    public ReadJsonBuilder path(String path) {
        this.path = path;
        return this;
    }

    public ReadJsonBuilder zoneId(@Nullable String zoneId) {
        this.zoneId = zoneId;
        return this;
    }

    public ReadJsonBuilder version(@Nullable String version) {
        this.version = version;
        return this;
    }

    public ReadJsonBuilder expiresAtMillis(long expiresAtMillis) {
        this.expiresAtMillis = expiresAtMillis;
        return this;
    }

    public ReadJsonBuilder confirmed(boolean confirmed) {
        this.confirmed = confirmed;
        return this;
    }

    public ReadJsonBuilder contentId(String contentId) {
        this.contentId = contentId;
        return this;
    }

    public ReadJsonBuilder entries(int entries) {
        this.entries = entries;
        return this;
    }

    public ReadJsonBuilder bytes(long bytes) {
        this.bytes = bytes;
        return this;
    }

    public ReadJsonBuilder fetchedBytes(long fetchedBytes) {
        this.fetchedBytes = fetchedBytes;
        return this;
    }

    public ReadJsonBuilder labels(Map<String, String> labels) {
        this.labels = labels;
        return this;
    }

    public ReadJsonBuilder failure(@Nullable String failure) {
        this.failure = failure;
        return this;
    }

    public ReadJsonBuilder directMirror(@Nullable String directMirror) {
        this.directMirror = directMirror;
        return this;
    }

    public ReadJsonBuilder confirmedTimeMillis(long confirmedTimeMillis) {
        this.confirmedTimeMillis = confirmedTimeMillis;
        return this;
    }

    public ReadJson build() {
        return new ReadJson(
                readId,
                kind,
                target,
                path,
                zoneId,
                version,
                expiresAtMillis,
                confirmed,
                contentId,
                entries,
                bytes,
                fetchedBytes,
                labels,
                failure,
                directMirror,
                confirmedTimeMillis);
    }
}
