package org.nonos.mesh.rollout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.rollout.RolloutStatus.Verdict;

/**
 * Decides which release one follower runs. It owns the delays, the retries, the last lookup before a switch, and the switch. It has no
 * lock and does no IO, and the package's description shows its steps.
 */
public final class RolloutCore implements LayerCore<RolloutInput, RolloutEffect> {
    /** The publisher may take a release back during a delay or a long fetch, so an older lookup is repeated before a switch. */
    private static final long FRESH_MILLIS = Duration.ofSeconds(30).toMillis();

    private final RolloutPolicy policy;
    private final RandomGenerator random;
    private final Predicate<Release> maySwitch;
    private final long openedAtMillis;
    private final Retries ofRunning;
    private final Retries ofNext;

    private RolloutState state;
    private RolloutState beforeSwitch;
    private Verdict verdict = Verdict.UNJUDGED;
    private boolean activationDue;
    private Optional<Release> next = Optional.empty();
    private boolean prepared;
    private Optional<RolloutState.Pointer> preparedUnder = Optional.empty();
    private Optional<Work> work = Optional.empty();
    private Optional<RolloutFailure> lookupProblem = Optional.empty();
    private long freshUntilMillis = Long.MIN_VALUE;
    private long switches;

    /** @param random draws the delays and spreads the retries */
    public RolloutCore(RolloutState stored, RolloutPolicy policy, RandomGenerator random, Clocks clocks) {
        this(stored, policy, random, clocks, _ -> true);
    }

    /** @param maySwitch is {@link RolloutHost#maySwitchTo} */
    RolloutCore(
            RolloutState stored,
            RolloutPolicy policy,
            RandomGenerator random,
            Clocks clocks,
            Predicate<Release> maySwitch) {
        this.maySwitch = maySwitch;
        this.state = stored;
        this.beforeSwitch = stored;
        this.policy = policy;
        this.random = random;
        this.openedAtMillis = clocks.steadyMillis();
        this.ofRunning = new Retries(random);
        this.ofNext = new Retries(random);
        choose(clocks);
    }

    @Override
    public void step(RolloutInput input, Clocks clocks, Effects<RolloutEffect> out) {
        RolloutState before = state;
        List<RolloutEffect> effects = new ArrayList<>();
        switch (input) {
            case RolloutInput.Tick() -> tick(clocks, effects::add);
            case RolloutInput.Sighted(Sighting sighting) -> sighted(sighting, clocks);
            case RolloutInput.LookupFailed(RolloutFailure failure) -> lookupFailed(failure);
            case RolloutInput.Recheck() -> {
                ofRunning.makeDue();
                ofNext.makeDue();
            }
            case RolloutInput.Repaired() -> {
                ofRunning.repaired();
                ofNext.repaired();
            }
            case RolloutInput.Retry() -> {
                ofRunning.hurry();
                ofNext.reset();
            }
            case RolloutInput.RolledBack(Release failed, Optional<Release> restored) -> {
                state = state.rolledBack(failed, restored, clocks.wallMillis());
                verdict = Verdict.UNJUDGED;
                work = Optional.empty();
                ofRunning.reset();
            }
            case RolloutInput.Result result -> {
                Optional<Work> ended = work;
                work = Optional.empty();
                ended.ifPresent(it -> finish(it, result, clocks, effects::add));
            }
        }
        if (!(input instanceof RolloutInput.Tick)) {
            choose(clocks);
        }
        if (!state.equals(before)) {
            out.add(new RolloutEffect.Store(state));
        }
        out.addAll(effects);
    }

    private void sighted(Sighting sighting, Clocks clocks) {
        RolloutState.Seen seen = state.seen();
        int order = seen.zone().equals(sighting.zone()) ? sighting.version().compareTo(seen.version()) : 1;
        if (order < 0) {
            return;
        }
        // A head that is new here has come from another node, even if only this node's own directory shows it.
        boolean confirmed = sighting.capsule().isPresent() && (sighting.confirmed() || order > 0);
        state = state.sighted(
                new RolloutState.Seen(
                        sighting.zone(),
                        sighting.version(),
                        sighting.signedAtMillis(),
                        sighting.expiresAtMillis(),
                        confirmed ? clocks.wallMillis() : seen.confirmedAtMillis(),
                        seen.companionAfter(sighting)),
                sighting.capsule(),
                () -> dueAtMillis(isReturn(sighting) ? 0 : policy.delay().drawMillis(random), clocks));
        if (verdict != Verdict.ACTIVE && !state.seen().companion().equals(seen.companion())) {
            // The new approvals may be those that a suspended release lacks.
            ofRunning.hurry();
        }
        if (!confirmed) {
            lookupFailed(sighting.capsule().isEmpty() ? RolloutFailure.noCapsule() : RolloutFailure.unconfirmed());
            return;
        }
        if (order > 0 || lookupProblem.isPresent()) {
            ofNext.hurry();
        }
        lookupProblem = Optional.empty();
        freshUntilMillis = clocks.steadyMillis() + FRESH_MILLIS;
    }

    /** A release without a delay is due at once, even while a jump of the clock is in doubt, as it is after a laptop's sleep. */
    private static long dueAtMillis(long delayMillis, Clocks clocks) {
        return delayMillis == 0 ? clocks.earliestMillis() : clocks.latestMillis() + delayMillis;
    }

    /** The previous release has outlasted its delay once, and an undo is urgent. A new key may mean that a thief has published that release. */
    private boolean isReturn(Sighting sighting) {
        return policy.keepsSuperseded()
                && state.previous()
                        .filter(it -> it.zone().equals(sighting.zone())
                                && it.version().epoch() == sighting.version().epoch()
                                && sighting.capsule().equals(Optional.of(it.capsule())))
                        .isPresent();
    }

    private void lookupFailed(RolloutFailure failure) {
        lookupProblem = Optional.of(failure);
        freshUntilMillis = Long.MIN_VALUE;
    }

    /** Chooses the release to work on, and gives up the work on any other. */
    private void choose(Clocks clocks) {
        Optional<Release> chosen = unfinished(clocks).or(() -> due(clocks));
        if (!chosen.map(it -> next.filter(it::isSame).isPresent()).orElse(false)) {
            ofNext.reset();
            prepared = false;
            work = work.filter(Work::concernsRunning);
        }
        // A host may put off the running release's activation while a successor is under way.
        if (next.isPresent() && chosen.isEmpty() && ofRunning.last().isEmpty()) {
            ofRunning.hurry();
        }
        next = chosen;
    }

    /** Releases that come faster than they can be fetched would cancel each other for ever, so a lagging follower finishes one. */
    private Optional<Release> unfinished(Clocks clocks) {
        long behindSinceMillis = state.backlog().behindSinceMillis(clocks.earliestMillis());
        boolean lagging =
                behindSinceMillis > 0 && clocks.earliestMillis() - behindSinceMillis > RolloutStatus.MAX_LAG_MILLIS;
        boolean underWay =
                prepared || work.filter(it -> it.step() == Work.Step.PREPARE).isPresent();
        return next.filter(_ -> lagging && underWay && policy.keepsSuperseded())
                .filter(it -> !it.isSame(state.backlog().waiting().getFirst().release()))
                .flatMap(state.backlog()::find);
    }

    /** A follower that runs nothing takes the label's release at once. Any other takes the newest one that has outlasted its delay. */
    private Optional<Release> due(Clocks clocks) {
        if (state.running().isEmpty() || verdict == Verdict.REFUSED) {
            return state.backlog().newest();
        }
        return state.backlog()
                .candidates(policy)
                .filter(it -> it.dueAtMillis() <= clocks.earliestMillis())
                .map(Backlog.Entry::release)
                .findFirst()
                .or(() -> state.running().filter(_ -> verdict == Verdict.LOST));
    }

    private void tick(Clocks clocks, Effects<RolloutEffect> out) {
        work = Optional.empty();
        if (clocks.steadyMillis() < freshUntilMillis) {
            // A node whose clock is far behind reaches no peer, so only a confirmed lookup may shorten a delay.
            state = state.with(
                    state.backlog().dueBy(clocks.latestMillis() + policy.delay().maxMillis()));
        }
        choose(clocks);
        out.add(new RolloutEffect.Keep(
                next.map(Release::capsule),
                state.running().map(Release::capsule),
                state.previous().map(Release::capsule)));
        if (state.running().isPresent() && ofRunning.waitMillis(clocks.steadyMillis()) == 0) {
            work = Optional.of(new Work(
                    activationDue ? Work.Step.ACTIVATE : Work.Step.JUDGE,
                    state.running().get()));
            activationDue = false;
        } else if (next.isPresent() && ofNext.waitMillis(clocks.steadyMillis()) == 0) {
            work = advance(next.get(), clocks, out);
        }
        work.ifPresent(out::add);
    }

    private Optional<Work> advance(Release release, Clocks clocks, Effects<RolloutEffect> out) {
        Optional<Release> undated = state.backlog().undated(release);
        if (undated.isPresent()) {
            return Optional.of(new Work(Work.Step.INSPECT, undated.get()));
        }
        // Approvals that have arrived since the preparation began may have removed the release's maintainers.
        if (!prepared || !preparedUnder.equals(state.seen().companion())) {
            prepared = false;
            preparedUnder = state.seen().companion();
            return Optional.of(new Work(Work.Step.PREPARE, release));
        }
        boolean repair = state.running().filter(release::isSame).isPresent();
        if (!repair && state.running().isPresent() && verdict != Verdict.REFUSED && !maySwitch.test(release)) {
            ofNext.resetUntil(clocks.steadyMillis() + policy.recheckMillis());
            return Optional.empty();
        }
        if (!repair && clocks.steadyMillis() >= freshUntilMillis) {
            // While the label is unreadable, the regular lookups go on, and the first one that succeeds ends the
            // retry's pause.
            lookupProblem.ifPresent(it -> nextFailed(release, it, clocks, out));
            return lookupProblem.isPresent() ? Optional.empty() : Optional.of(new Work(Work.Step.LOOK_UP, release));
        }
        // The state is stored first, so that no restart brings back a release that visitors have seen replaced.
        beforeSwitch = state;
        if (!repair) {
            state = state.switchedTo(release, clocks.wallMillis());
        }
        // If the host fails halfway, whatever runs afterwards is judged at once.
        ofRunning.hurry();
        return Optional.of(new Work(Work.Step.SWITCH, release));
    }

    private void finish(Work ended, RolloutInput.Result result, Clocks clocks, Effects<RolloutEffect> out) {
        Release release = ended.release();
        switch (result) {
            case RolloutInput.Approved(Release.Details details) -> approved(ended, details);
            case RolloutInput.Lost() -> {
                verdict = Verdict.LOST;
                ofRunning.resetUntil(clocks.steadyMillis() + policy.recheckMillis());
            }
            case RolloutInput.Inspected(long cycle) ->
                state = state.with(state.backlog().published(release, cycle));
            case RolloutInput.Done() -> done(ended, clocks, out);
            case RolloutInput.Failed(RolloutFailure failure)
            when ended.concernsRunning() -> runningFailed(ended, failure, clocks, out);
            case RolloutInput.Failed(RolloutFailure failure)
            when failure.isObsolete() && isSuperseded(release) -> {
                state = state.with(state.backlog().keeping(it -> !it.isSame(release)));
                out.add(new RolloutEffect.Refused(release, failure));
            }
            case RolloutInput.Failed(RolloutFailure failure) -> {
                if (ended.step() == Work.Step.SWITCH) {
                    state = beforeSwitch;
                }
                nextFailed(next.orElse(release), failure, clocks, out);
            }
        }
    }

    private boolean isSuperseded(Release release) {
        return state.wanted().filter(release::isSame).isEmpty();
    }

    private void approved(Work ended, Release.Details details) {
        state = state.learned(ended.release(), details);
        if (!ended.concernsRunning()) {
            prepared = true;
            return;
        }
        activationDue = true;
        if (verdict != Verdict.ACTIVE) {
            verdict = Verdict.APPROVED;
        }
    }

    private void done(Work ended, Clocks clocks, Effects<RolloutEffect> out) {
        if (ended.step() == Work.Step.ACTIVATE) {
            verdict = Verdict.ACTIVE;
            ofRunning.resetUntil(clocks.steadyMillis() + policy.recheckMillis());
        } else if (ended.step() == Work.Step.SWITCH) {
            verdict = Verdict.APPROVED;
            activationDue = true;
            ofRunning.reset();
            if (beforeSwitch.running().filter(ended.release()::isSame).isEmpty()) {
                switches++;
                out.add(new RolloutEffect.Switched(beforeSwitch.running(), ended.release()));
            }
        } else if (clocks.steadyMillis() >= freshUntilMillis) {
            nextFailed(ended.release(), lookupProblem.orElseGet(RolloutFailure::unconfirmed), clocks, out);
        }
    }

    /** A refused release is suspended but not forgotten, because the operator may have mistyped her terms. */
    private void runningFailed(Work ended, RolloutFailure failure, Clocks clocks, Effects<RolloutEffect> out) {
        if (ended.step() == Work.Step.JUDGE && failure.kind() == RolloutFailure.Kind.REFUSED) {
            verdict = Verdict.REFUSED;
            out.add(new RolloutEffect.Withdraw());
        }
        if (ofRunning.failed(failure, clocks.steadyMillis())) {
            out.add(new RolloutEffect.Refused(ended.release(), failure));
        }
    }

    private void nextFailed(Release release, RolloutFailure failure, Clocks clocks, Effects<RolloutEffect> out) {
        prepared = false;
        if (ofNext.failed(failure, clocks.steadyMillis())) {
            out.add(new RolloutEffect.Refused(release, failure));
        }
    }

    /** Returns whether the core still waits for the result of this work. */
    public boolean needs(Work begun) {
        return work.filter(begun::equals).isPresent();
    }

    /** The wall clock may jump, so the core asks for a tick at least once in each interval between rechecks. */
    @Override
    public long idleMillis(Clocks clocks) {
        long millis = state.running().isPresent() ? ofRunning.waitMillis(clocks.steadyMillis()) : Long.MAX_VALUE;
        if (next.isPresent()) {
            millis = Math.min(millis, ofNext.waitMillis(clocks.steadyMillis()));
        }
        if (due(clocks).filter(it -> next.filter(it::isSame).isEmpty()).isPresent()) {
            return 0;
        }
        long untilDueMillis = state.backlog()
                .candidates(policy)
                .mapToLong(it -> it.dueAtMillis() - clocks.earliestMillis())
                .filter(it -> it > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        return Math.min(Math.min(millis, untilDueMillis), policy.recheckMillis());
    }

    /** While a successor is under way, only its problems count, because it will replace the running release. */
    public RolloutStatus status(Clocks clocks) {
        boolean successor = next.isPresent();
        return new RolloutStatus(
                state,
                policy,
                verdict,
                next,
                successor ? ofNext.problem() : ofRunning.problem(),
                successor ? ofNext.last() : ofRunning.last(),
                lookupProblem,
                switches,
                openedAtMillis,
                clocks);
    }
}
