package org.nonos.mesh.admin.zone;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a {@link ZoneJson} by the names of its components. One that is not set is null if it may be, and otherwise empty, 0 or false. */
public final class ZoneJsonBuilder {
    private String zoneId = "";
    private @Nullable String name;
    private String link = "";
    private String version = "";
    private String state = "";
    private long expiresAtMillis;
    private int entries;
    private long bytes;
    private long addedBytes;
    private long retainedBytes;
    private int wantedCopies;
    private List<String> mirrors = List.of();
    private int directories;
    private long sentBytes;
    private long totalBytes;
    private boolean hasRootKey;
    private Map<String, String> labels = Map.of();
    private List<String> warnings = List.of();
    private String bareLink = "";
    private String reach = "";
    private String anonymity = "";
    private String title = "";
    private long checkedAtMillis;
    private @Nullable ChangesJson changes;
    private boolean incomplete;
    private boolean undelivered;
    private long lastsUntilMillis;
    private Map<String, String> labelHolders = Map.of();
    private boolean created;
    private @Nullable String patchProblem;

    public ZoneJsonBuilder zoneId(String zoneId) {
        this.zoneId = zoneId;
        return this;
    }

    public ZoneJsonBuilder name(@Nullable String name) {
        this.name = name;
        return this;
    }

    public ZoneJsonBuilder link(String link) {
        this.link = link;
        return this;
    }

    public ZoneJsonBuilder version(String version) {
        this.version = version;
        return this;
    }

    public ZoneJsonBuilder state(String state) {
        this.state = state;
        return this;
    }

    public ZoneJsonBuilder expiresAtMillis(long expiresAtMillis) {
        this.expiresAtMillis = expiresAtMillis;
        return this;
    }

    public ZoneJsonBuilder entries(int entries) {
        this.entries = entries;
        return this;
    }

    public ZoneJsonBuilder bytes(long bytes) {
        this.bytes = bytes;
        return this;
    }

    public ZoneJsonBuilder addedBytes(long addedBytes) {
        this.addedBytes = addedBytes;
        return this;
    }

    public ZoneJsonBuilder retainedBytes(long retainedBytes) {
        this.retainedBytes = retainedBytes;
        return this;
    }

    public ZoneJsonBuilder wantedCopies(int wantedCopies) {
        this.wantedCopies = wantedCopies;
        return this;
    }

    public ZoneJsonBuilder mirrors(List<String> mirrors) {
        this.mirrors = mirrors;
        return this;
    }

    public ZoneJsonBuilder directories(int directories) {
        this.directories = directories;
        return this;
    }

    public ZoneJsonBuilder sentBytes(long sentBytes) {
        this.sentBytes = sentBytes;
        return this;
    }

    public ZoneJsonBuilder totalBytes(long totalBytes) {
        this.totalBytes = totalBytes;
        return this;
    }

    public ZoneJsonBuilder hasRootKey(boolean hasRootKey) {
        this.hasRootKey = hasRootKey;
        return this;
    }

    public ZoneJsonBuilder labels(Map<String, String> labels) {
        this.labels = labels;
        return this;
    }

    public ZoneJsonBuilder warnings(List<String> warnings) {
        this.warnings = warnings;
        return this;
    }

    public ZoneJsonBuilder bareLink(String bareLink) {
        this.bareLink = bareLink;
        return this;
    }

    public ZoneJsonBuilder reach(String reach) {
        this.reach = reach;
        return this;
    }

    public ZoneJsonBuilder anonymity(String anonymity) {
        this.anonymity = anonymity;
        return this;
    }

    public ZoneJsonBuilder title(String title) {
        this.title = title;
        return this;
    }

    public ZoneJsonBuilder checkedAtMillis(long checkedAtMillis) {
        this.checkedAtMillis = checkedAtMillis;
        return this;
    }

    public ZoneJsonBuilder changes(@Nullable ChangesJson changes) {
        this.changes = changes;
        return this;
    }

    public ZoneJsonBuilder incomplete(boolean incomplete) {
        this.incomplete = incomplete;
        return this;
    }

    public ZoneJsonBuilder undelivered(boolean undelivered) {
        this.undelivered = undelivered;
        return this;
    }

    public ZoneJsonBuilder lastsUntilMillis(long lastsUntilMillis) {
        this.lastsUntilMillis = lastsUntilMillis;
        return this;
    }

    public ZoneJsonBuilder labelHolders(Map<String, String> labelHolders) {
        this.labelHolders = labelHolders;
        return this;
    }

    public ZoneJsonBuilder created(boolean created) {
        this.created = created;
        return this;
    }

    public ZoneJsonBuilder patchProblem(@Nullable String patchProblem) {
        this.patchProblem = patchProblem;
        return this;
    }

    public ZoneJson build() {
        return new ZoneJson(
                zoneId,
                name,
                link,
                version,
                state,
                expiresAtMillis,
                entries,
                bytes,
                addedBytes,
                retainedBytes,
                wantedCopies,
                mirrors,
                directories,
                sentBytes,
                totalBytes,
                hasRootKey,
                labels,
                warnings,
                bareLink,
                reach,
                anonymity,
                title,
                checkedAtMillis,
                changes,
                incomplete,
                undelivered,
                lastsUntilMillis,
                labelHolders,
                created,
                patchProblem);
    }
}
