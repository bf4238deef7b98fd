package org.nonos.mesh.apps.releases.follow;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutDriver;
import org.nonos.mesh.rollout.RolloutEffect;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;

/** One site or seed that the node follows. It does the work of its {@link RolloutDriver} with the node's zones, storage and runtime. */
final class NodeFollow extends LabelFollow {
    private static final Set<String> LAYER_FAULTS = Set.of(ErrorCodes.LAYER_UNAVAILABLE, ErrorCodes.LAYER_BUSY);

    private static final String RESTORED =
            "The node was restored from a backup, so this follow keeps its version. Check its options, repeat any later change such as a new requirement, and then run mesh capsule confirm ";

    private final boolean declared;
    private volatile boolean unconfirmed;
    private volatile boolean claimed;
    private volatile Map<Bytes32, Long> firstSeenMillis = Map.of();
    private boolean offered;
    private boolean activated;

    /** This is present while the stored release cannot be served again, because a layer of the node is still starting. */
    private Optional<RolloutFailure> starting = Optional.empty();

    NodeFollow(FollowParts parts, FollowRow row) {
        super(
                parts,
                row.spec().name().text(),
                row.spec(),
                Optional.empty(),
                row.state(),
                parts.ledgers().get(FollowRow.key(row.spec().name())).orElse(ApprovalLedger.EMPTY),
                false);
        this.declared = row.declared();
        noteWaiting(row.state());
        this.unconfirmed = parts.restored().keys().contains(FollowRow.key(spec.name()));
    }

    @Override
    void storeLedger(ApprovalLedger ledger) {
        parts.ledgers().put(FollowRow.key(spec.name()), ledger);
    }

    FollowRow row() {
        return new FollowRow(spec, declared, driver.status().state());
    }

    FollowStatus status() {
        return new FollowStatus(
                spec, declared, driver.status(), Optional.empty(), judge.standing(), hold(), requests.answered());
    }

    private Optional<String> hold() {
        return Optional.of(RESTORED + spec.name().text() + ".").filter(_ -> unconfirmed);
    }

    /** Lets a restored follow take new versions again. */
    void confirm() {
        parts.restored().remove(FollowRow.key(spec.name()));
        unconfirmed = false;
    }

    /** A seed offers what it fetches, so a restored follow must not even fetch another version. */
    @Override
    void requireConfirmed(Bytes32 capsule) {
        if (hold().isPresent() && !runningCapsule().equals(Optional.of(capsule))) {
            throw new RolloutFailure(RolloutFailure.Kind.BLOCKED, ErrorCodes.FOLLOW_BLOCKED, hold().orElseThrow());
        }
    }

    /** The node itself serves the release, so hearing the request shows that the follow is alive. */
    @Override
    void requested(long id) {
        super.requested(id);
        requests.answer(requests.count());
    }

    /** Returns whether the state layer has learned which copies this follow needs. */
    boolean hasClaimed() {
        return claimed;
    }

    /** Returns the time until the shortest delay of a waiting release has passed. After a restart, that delay begins anew unless the drawn one ends first. */
    long untilEligibleMillis(Release release) {
        RolloutStatus status = driver.status();
        long nowMillis = parts.context().nowMillis();
        long earliestMillis = firstSeenMillis.getOrDefault(release.capsule(), nowMillis)
                + spec.delay().minMillis();
        return status.state().backlog().waiting().stream()
                .filter(it -> it.release().isSame(release))
                .mapToLong(it -> Math.min(it.dueAtMillis(), earliestMillis) - nowMillis)
                .findFirst()
                .orElse(0);
    }

    private void noteWaiting(RolloutState state) {
        Map<Bytes32, Long> before = firstSeenMillis;
        firstSeenMillis = state.backlog().waiting().stream()
                .map(it -> it.release().capsule())
                .distinct()
                .collect(Collectors.toMap(
                        it -> it, it -> before.getOrDefault(it, parts.context().nowMillis())));
    }

    @Override
    public void store(RolloutState state) {
        noteWaiting(state);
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
        Optional<Release.Details> details = judge.admitCopy(release);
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
        return super.inspect(release);
    }

    @Override
    public Release.Details prepare(Release release, BooleanSupplier wanted) {
        requireResumed();
        requireConfirmed(release.capsule());
        judge.admitNext(release);
        fetch(release.capsule(), wanted);
        // The approvals may have expired or been replaced during the fetch.
        Release.Details details = judge.admitCopy(release)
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
        spec.folder()
                .ifPresent(it -> host.stage(it, release.capsule(), spec.terms().allowsOutsideLinks()));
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
        spec.folder()
                .ifPresent(it -> host.show(it, release.capsule(), spec.terms().allowsOutsideLinks()));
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
