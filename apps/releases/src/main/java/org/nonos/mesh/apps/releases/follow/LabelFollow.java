package org.nonos.mesh.apps.releases.follow;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutDriver;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutHost;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutPolicy;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** Holds what all follows have in common: the rollout's driver, the lookups, the judge and the copies. */
abstract sealed class LabelFollow implements RolloutHost permits NodeFollow, FolderFollow {
    final FollowParts parts;
    final CapsuleHost host;
    final FollowSpec spec;
    /** A lookup over open circuits has ended within this time, unless a node is silent. */
    private static final long USUAL_LOOKUP_MILLIS = Intervals.SECOND;

    /** Each lookup has the folder checked too, which is often enough for a shared folder. */
    private static final long SHARED_RECHECK_MILLIS = 6 * Intervals.HOUR;

    /** This text tells the node's follows apart in its tables and claims. */
    final String id;
    /** This is present if the operator has chosen the time between lookups. */
    final Optional<Duration> every;

    final RolloutDriver driver;
    final FollowCopies copies;
    final ReleaseJudge judge;
    final ReportRequests requests = new ReportRequests();
    private volatile Optional<ZoneSignals> signals;

    /** The owner has signalled that she has made no patch for her move to this capsule. */
    volatile Optional<Bytes32> unpatched = Optional.empty();

    /** This is the steady time until which a lookup that is under way makes another one unnecessary. */
    private volatile long lookingUntilMillis = Long.MIN_VALUE;

    /** @param shared whether this is a shared folder, of which only the newest version can be fetched */
    LabelFollow(
            FollowParts parts,
            String id,
            FollowSpec spec,
            Optional<Duration> every,
            RolloutState state,
            ApprovalLedger ledger,
            boolean shared) {
        ZoneContext context = parts.context();
        long staleMillis = Math.max(
                RolloutPolicy.staleMillis(parts.metered()),
                3 * every.orElse(Duration.ZERO).toMillis());
        this.parts = parts;
        this.host = parts.host();
        this.id = id;
        this.spec = spec;
        this.every = every;
        this.driver = new RolloutDriver(
                state,
                new RolloutPolicy(
                        spec.delay(), !shared, shared ? SHARED_RECHECK_MILLIS : Intervals.MINUTE, staleMillis),
                this,
                context.clock()::read,
                context.random());
        this.copies = new FollowCopies(this);
        this.judge = new ReleaseJudge(this, ledger);
        this.signals = parts.labels().signals(spec);
    }

    abstract void storeLedger(ApprovalLedger ledger);

    /** @throws RolloutFailure if the operator must confirm the follow before it fetches this capsule */
    void requireConfirmed(Bytes32 capsule) {
        // Only a site or seed is stored in the node's backup.
    }

    /** Takes a request for a fresh report. */
    void requested(long id) {
        requests.hear(id);
    }

    /** Replaces the copies that this follow has in the state layer. */
    void claim(Set<Bytes32> needed, Set<Bytes32> spare, boolean listed) {
        host.claim(FollowClaims.owner(id), needed, spare, listed);
    }

    @Override
    public long inspect(Release release) {
        return host.publishedCycle(spec, release.capsule());
    }

    @Override
    public void requireUnrefused(Release release) {
        Optional<String> refuser = parts.labels()
                .refuserOf(spec, this instanceof NodeFollow ? FollowReporter.PREFIX + id : id, release.capsule());
        if (refuser.isPresent()) {
            throw RolloutFailure.failedElsewhere(refuser.get());
        }
    }

    FollowSpec spec() {
        return spec;
    }

    RolloutDriver driver() {
        return driver;
    }

    ReleaseJudge judge() {
        return judge;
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

    /** Fetches a capsule that has been judged. The state layer waits briefly for a patch from the running version, unless none will come. */
    void fetch(Bytes32 capsule, BooleanSupplier wanted) {
        BooleanSupplier mayGetPatch = () -> !unpatched.equals(Optional.of(capsule));
        try {
            host.fetch(spec, capsule, runningCapsule(), () -> wanted.getAsBoolean() && mayGetPatch.getAsBoolean());
        } catch (RolloutFailure e) {
            if (mayGetPatch.getAsBoolean() || !e.code().equals(ErrorCodes.CAPSULE_NOT_HELD) || !wanted.getAsBoolean()) {
                throw e;
            }
            host.fetch(spec, capsule, Optional.empty(), wanted);
        }
    }

    /** Returns for how long a lookup that is under way is worth waiting for. */
    long lookingMillis() {
        if (lookingUntilMillis != Long.MIN_VALUE && parts.labels().isLineSlow()) {
            return USUAL_LOOKUP_MILLIS;
        }
        return Math.max(lookingUntilMillis, parts.context().steadyMillis())
                - parts.context().steadyMillis();
    }

    /** @throws ZoneFailure if the zone cannot be read, which the status then shows too */
    LabelSource.Lookup watch(boolean recheck) {
        lookingUntilMillis = parts.context().steadyMillis() + USUAL_LOOKUP_MILLIS;
        try {
            LabelSource.Lookup lookup = read(recheck);
            driver.report(new RolloutInput.Sighted(lookup.sighting()));
            lookup.heldBack()
                    .filter(_ -> !lookup.sighting().confirmed())
                    .ifPresent(why -> driver.report(new RolloutInput.LookupFailed(
                            failureOf(new ZoneFailure(ZoneFailure.Reason.UNREACHABLE, why)))));
            return lookup;
        } catch (ZoneFailure e) {
            driver.report(new RolloutInput.LookupFailed(failureOf(e)));
            throw e;
        } finally {
            lookingUntilMillis = Long.MIN_VALUE;
        }
    }

    @Override
    public Sighting lookUp() {
        try {
            return read(false).sighting();
        } catch (ZoneFailure e) {
            throw failureOf(e);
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

    RolloutFailure failureOf(ZoneFailure failure) {
        return ofLookup(failure);
    }

    /** Returns whether this node serves the release to visitors. */
    final boolean servesSite() {
        return this instanceof NodeFollow && spec.terms().serves();
    }
}
