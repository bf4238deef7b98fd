package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneSignals;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutDriver;
import org.nonos.mesh.zone.rollout.RolloutEffect;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutHost;
import org.nonos.mesh.zone.rollout.RolloutInput;
import org.nonos.mesh.zone.rollout.RolloutPolicy;
import org.nonos.mesh.zone.rollout.RolloutState;
import org.nonos.mesh.zone.rollout.Sighting;

/** One site or seed that the node follows. It does the work of its {@link RolloutDriver} with the node's zones, storage and runtime. */
final class NodeFollow implements RolloutHost {
    private static final Set<String> LAYER_FAULTS = Set.of(ErrorCodes.LAYER_UNAVAILABLE, ErrorCodes.LAYER_BUSY);

    private final FollowParts parts;
    private final CapsuleHost host;
    private final FollowSpec spec;
    private final boolean declared;
    private final RolloutDriver driver;
    private final FollowCopies copies;
    private final FollowApprovals approvals;
    private volatile Optional<ZoneSignals> signals;
    private volatile boolean claimed;
    private boolean offered;
    private boolean activated;

    /** This is present while the stored release cannot be served again, because a layer of the node is still starting. */
    private Optional<RolloutFailure> starting = Optional.empty();

    NodeFollow(FollowParts parts, FollowRow row) {
        ZoneContext context = parts.context();
        this.parts = parts;
        this.host = parts.host();
        this.spec = row.spec();
        this.declared = row.declared();
        this.driver = new RolloutDriver(
                row.state(),
                new RolloutPolicy(spec.delay(), true, Intervals.MINUTE, RolloutPolicy.staleMillis(parts.metered())),
                this,
                () -> new Clocks(context.nowMillis(), 1_000 * context.steadyMillis()),
                context.random());
        this.copies = new FollowCopies(parts, spec, driver);
        this.approvals = new FollowApprovals(parts, spec, driver, copies);
        this.signals = parts.labels().signals(spec);
    }

    FollowSpec spec() {
        return spec;
    }

    RolloutDriver driver() {
        return driver;
    }

    FollowApprovals approvals() {
        return approvals;
    }

    FollowCopies copies() {
        return copies;
    }

    /** Returns the reader for the signals of the key that this follow has last seen. */
    Optional<ZoneSignals> signals() {
        return signals;
    }

    Optional<Bytes32> runningCapsule() {
        return driver.status().state().running().map(Release::capsule);
    }

    FollowRow row() {
        return new FollowRow(spec, declared, driver.status().state());
    }

    FollowStatus status() {
        return new FollowStatus(spec, declared, driver.status());
    }

    /** Returns whether the state layer has learned which copies this follow needs. */
    boolean hasClaimed() {
        return claimed;
    }

    /** @throws ZoneFailure if the zone cannot be read, which the status then shows too */
    LabelSource.Lookup watch(boolean recheck) {
        try {
            LabelSource.Lookup lookup = read(recheck);
            driver.report(new RolloutInput.Sighted(lookup.sighting()));
            return lookup;
        } catch (ZoneFailure e) {
            driver.report(new RolloutInput.LookupFailed(ofLookup(e)));
            throw e;
        }
    }

    @Override
    public Sighting lookUp() {
        try {
            return read(false).sighting();
        } catch (ZoneFailure e) {
            throw ofLookup(e);
        }
    }

    private LabelSource.Lookup read(boolean recheck) {
        try {
            return parts.labels().lookUp(spec, recheck);
        } finally {
            signals = parts.labels().signals(spec);
        }
    }

    static RolloutFailure ofLookup(ZoneFailure failure) {
        return new RolloutFailure(
                failure.reason() == ZoneFailure.Reason.UNREACHABLE
                        ? RolloutFailure.Kind.TRANSIENT
                        : RolloutFailure.Kind.BLOCKED,
                ErrorCodes.LINK_UNREACHABLE,
                failure.sentence());
    }

    @Override
    public void store(RolloutState state) {
        try {
            parts.rows().put(FollowRow.key(spec.name()), new FollowRow(spec, declared, state));
        } catch (ZoneFailure e) {
            throw new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.RESOURCE_EXHAUSTED, e.sentence());
        }
    }

    @Override
    public void keep(RolloutEffect.Keep versions) {
        copies.keep(versions);
        claimed = true;
    }

    @Override
    public Optional<Release.Details> judge(Release release) {
        starting = Optional.empty();
        try {
            return judgeCopy(release);
        } catch (RolloutFailure e) {
            starting = Optional.of(e).filter(_ -> !activated && LAYER_FAULTS.contains(e.code()));
            throw e;
        }
    }

    private Optional<Release.Details> judgeCopy(Release release) {
        long approvedUntilMillis = approvals.admit(release);
        Optional<Release.Details> details =
                host.judge(approvals.forHost(), release.capsule()).map(it -> it.approvedUntil(approvedUntilMillis));
        // The copy is not offered if it was suspended, or if the follow was hidden when it fetched the copy.
        if (details.isPresent() && spec.terms().listed() && !offered) {
            host.offer(release.capsule());
            offered = true;
        }
        // This also fills a folder that was emptied, even while the label names a version that is refused.
        details.ifPresent(_ -> stage(release));
        return details;
    }

    /** One thread does all the work, so a successor's download would keep the site down for as long as it takes. */
    private void requireResumed() {
        if (starting.isPresent()) {
            throw starting.get();
        }
    }

    @Override
    public long inspect(Release release) {
        requireResumed();
        return host.publishedCycle(spec, release.capsule());
    }

    @Override
    public Release.Details prepare(Release release, BooleanSupplier wanted) {
        requireResumed();
        approvals.admitNext(release);
        host.fetch(approvals.forHost(), release.capsule(), runningCapsule(), wanted);
        // The approvals may have expired or been replaced during the fetch.
        long approvedUntilMillis = approvals.admit(release);
        Release.Details details = host.judge(approvals.forHost(), release.capsule())
                .map(it -> it.approvedUntil(approvedUntilMillis))
                .orElseThrow(() -> new RolloutFailure(
                        RolloutFailure.Kind.TRANSIENT,
                        ErrorCodes.CAPSULE_NOT_HELD,
                        "The fetched copy is gone; the node fetches it again."));
        if (spec.terms().serves() && wanted.getAsBoolean()) {
            host.probe(spec, release.capsule());
        }
        if (wanted.getAsBoolean()) {
            stage(release);
        }
        return details;
    }

    private void stage(Release release) {
        spec.folder().ifPresent(it -> host.stage(it, release.capsule()));
    }

    @Override
    public void switchTo(Release release, long sinceMillis) {
        activate(release, sinceMillis);
    }

    @Override
    public void activate(Release release, long sinceMillis) {
        if (spec.terms().serves()) {
            host.serve(spec, release, sinceMillis);
        }
        spec.folder().ifPresent(it -> host.show(it, release.capsule()));
        activated = true;
    }

    @Override
    public void withdraw() {
        host.withdraw(spec.name());
        offered = false;
    }

    @Override
    public void log(RolloutEffect.Event event) {
        String name = spec.name().text();
        host.log(
                switch (event) {
                    case RolloutEffect.Switched(Optional<Release> from, Release to) ->
                        name + " has switched "
                                + from.map(it -> "from " + brief(it) + " ").orElse("") + "to " + brief(to);
                    case RolloutEffect.Refused(Release release, RolloutFailure failure) ->
                        name + " does not run " + brief(release) + ": " + failure.sentence();
                });
    }

    private static String brief(Release release) {
        String version = release.details().version().replaceAll("\\p{C}", " ");
        return "capsule " + release.capsule().hex().substring(0, 8) + (version.isEmpty() ? "" : " (" + version + ")");
    }
}
