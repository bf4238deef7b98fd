package org.nonos.mesh.admin.follow;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a {@link FollowJson} by the names of its components. One that is not set is null if it may be, and otherwise empty, 0 or false. */
public final class FollowJsonBuilder {
    private String name = "";
    private String action = "";
    private boolean declared;
    private boolean listed;
    private String state = "";
    private @Nullable FollowedVersionJson wanted;
    private @Nullable FollowedVersionJson running;
    private @Nullable FollowedVersionJson previous;
    private @Nullable String address;
    private long switchAtMillis;
    private long switchedAtMillis;
    private long confirmedAtMillis;
    private long expiresAtMillis;
    private boolean stale;
    private @Nullable String problem;
    private @Nullable String problemCode;
    private @Nullable String lookupProblem;
    private List<String> require = List.of();
    private @Nullable FollowedVersionJson suspended;
    private long behindSinceMillis;
    private boolean expiresSoon;
    private long switches;
    private @Nullable String jobId;
    private boolean direct;
    private @Nullable String listen;
    private @Nullable String folder;
    private @Nullable String waitsFor;
    private @Nullable String approvalProblem;
    private @Nullable NewFollowJson options;
    private @Nullable Boolean hasLink;

    public FollowJsonBuilder name(String name) {
        this.name = name;
        return this;
    }

    public FollowJsonBuilder action(String action) {
        this.action = action;
        return this;
    }

    public FollowJsonBuilder declared(boolean declared) {
        this.declared = declared;
        return this;
    }

    public FollowJsonBuilder listed(boolean listed) {
        this.listed = listed;
        return this;
    }

    public FollowJsonBuilder state(String state) {
        this.state = state;
        return this;
    }

    public FollowJsonBuilder wanted(@Nullable FollowedVersionJson wanted) {
        this.wanted = wanted;
        return this;
    }

    public FollowJsonBuilder running(@Nullable FollowedVersionJson running) {
        this.running = running;
        return this;
    }

    public FollowJsonBuilder previous(@Nullable FollowedVersionJson previous) {
        this.previous = previous;
        return this;
    }

    public FollowJsonBuilder address(@Nullable String address) {
        this.address = address;
        return this;
    }

    public FollowJsonBuilder switchAtMillis(long switchAtMillis) {
        this.switchAtMillis = switchAtMillis;
        return this;
    }

    public FollowJsonBuilder switchedAtMillis(long switchedAtMillis) {
        this.switchedAtMillis = switchedAtMillis;
        return this;
    }

    public FollowJsonBuilder confirmedAtMillis(long confirmedAtMillis) {
        this.confirmedAtMillis = confirmedAtMillis;
        return this;
    }

    public FollowJsonBuilder expiresAtMillis(long expiresAtMillis) {
        this.expiresAtMillis = expiresAtMillis;
        return this;
    }

    public FollowJsonBuilder stale(boolean stale) {
        this.stale = stale;
        return this;
    }

    public FollowJsonBuilder problem(@Nullable String problem) {
        this.problem = problem;
        return this;
    }

    public FollowJsonBuilder problemCode(@Nullable String problemCode) {
        this.problemCode = problemCode;
        return this;
    }

    public FollowJsonBuilder lookupProblem(@Nullable String lookupProblem) {
        this.lookupProblem = lookupProblem;
        return this;
    }

    public FollowJsonBuilder require(List<String> require) {
        this.require = require;
        return this;
    }

    public FollowJsonBuilder suspended(@Nullable FollowedVersionJson suspended) {
        this.suspended = suspended;
        return this;
    }

    public FollowJsonBuilder behindSinceMillis(long behindSinceMillis) {
        this.behindSinceMillis = behindSinceMillis;
        return this;
    }

    public FollowJsonBuilder expiresSoon(boolean expiresSoon) {
        this.expiresSoon = expiresSoon;
        return this;
    }

    public FollowJsonBuilder switches(long switches) {
        this.switches = switches;
        return this;
    }

    public FollowJsonBuilder jobId(@Nullable String jobId) {
        this.jobId = jobId;
        return this;
    }

    public FollowJsonBuilder direct(boolean direct) {
        this.direct = direct;
        return this;
    }

    public FollowJsonBuilder listen(@Nullable String listen) {
        this.listen = listen;
        return this;
    }

    public FollowJsonBuilder folder(@Nullable String folder) {
        this.folder = folder;
        return this;
    }

    public FollowJsonBuilder waitsFor(@Nullable String waitsFor) {
        this.waitsFor = waitsFor;
        return this;
    }

    public FollowJsonBuilder approvalProblem(@Nullable String approvalProblem) {
        this.approvalProblem = approvalProblem;
        return this;
    }

    public FollowJsonBuilder options(@Nullable NewFollowJson options) {
        this.options = options;
        return this;
    }

    public FollowJsonBuilder hasLink(@Nullable Boolean hasLink) {
        this.hasLink = hasLink;
        return this;
    }

    public FollowJson build() {
        return new FollowJson(
                name,
                action,
                declared,
                listed,
                state,
                wanted,
                running,
                previous,
                address,
                switchAtMillis,
                switchedAtMillis,
                confirmedAtMillis,
                expiresAtMillis,
                stale,
                problem,
                problemCode,
                lookupProblem,
                require,
                suspended,
                behindSinceMillis,
                expiresSoon,
                switches,
                jobId,
                direct,
                listen,
                folder,
                waitsFor,
                approvalProblem,
                options,
                hasLink);
    }
}
