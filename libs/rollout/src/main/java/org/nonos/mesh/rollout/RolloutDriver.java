package org.nonos.mesh.rollout;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Clocks;

/**
 * Connects a {@link RolloutCore} to its {@link RolloutHost}, and makes no decision of its own. Any thread may report a lookup, and one
 * thread calls {@link #advance}. The lock is not held during a lookup or a fetch, so a newer release can end a fetch that hangs.
 */
public final class RolloutDriver {
    private final RolloutCore core;
    private final RolloutHost host;
    private final Supplier<Clocks> clocks;
    private final AtomicReference<RolloutStatus> status;

    private Optional<RolloutState> unstored = Optional.empty();
    private Optional<RolloutEffect.Keep> kept = Optional.empty();
    private volatile boolean closed;

    /** While another process makes a switch, this holds the newest input of each type, which the core gets after that switch. */
    private Optional<Map<Class<?>, RolloutInput>> heldBack = Optional.empty();

    public RolloutDriver(
            RolloutState stored,
            RolloutPolicy policy,
            RolloutHost host,
            Supplier<Clocks> clocks,
            RandomGenerator random) {
        this.core = new RolloutCore(stored, policy, random, clocks.get(), host::maySwitchTo);
        this.host = host;
        this.clocks = clocks;
        this.status = new AtomicReference<>(core.status(clocks.get()));
    }

    /** Takes no lock, so it does not wait for the disk. */
    public RolloutStatus status() {
        return Objects.requireNonNull(status.get()).at(clocks.get());
    }

    /** Nothing is stored, switched or served anew after this returns. What is being served stays. */
    public synchronized void close() {
        closed = true;
    }

    /** Makes a change that must not happen after {@link #close}, and returns whether it has. */
    public synchronized boolean unlessClosed(Runnable change) {
        if (!closed) {
            change.run();
        }
        return !closed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Gives the core a lookup's result or a request. If the disk is full, the state is stored later, and before any switch. */
    public synchronized void report(RolloutInput input) {
        if (heldBack.isPresent() && !(input instanceof RolloutInput.Result)) {
            heldBack.get().remove(input.getClass());
            heldBack.get().put(input.getClass(), input);
            return;
        }
        step(input);
        heldBack.ifPresent(it -> it.values().forEach(this::step));
        heldBack = Optional.empty();
    }

    /** Does one piece of work if one is due, and returns the milliseconds until it should be called again. */
    public long advance() {
        return advance(_ -> false);
    }

    /**
     * Does the same, but lets another process do some of the work.
     *
     * @param handOver returns true if it takes the work, whose result must then be given to {@link #report} before the next call
     */
    public long advance(Predicate<Work> handOver) {
        Optional<Work> work;
        Optional<RolloutEffect.Keep> copies;
        synchronized (this) {
            List<RolloutEffect> effects = step(new RolloutInput.Tick());
            work = first(effects, Work.class);
            copies = first(effects, RolloutEffect.Keep.class);
            // These steps hold the lock, so that nothing is served after the follow was closed or the label has moved
            // on.
            if (work.filter(it -> it.step() == Work.Step.SWITCH || it.step() == Work.Step.ACTIVATE)
                    .isPresent()) {
                if (!handOver.test(work.get())) {
                    step(perform(work.get()));
                } else if (work.get().step() == Work.Step.SWITCH) {
                    heldBack = Optional.of(new LinkedHashMap<>());
                }
                return 0;
            }
        }
        // The copies are named again at each judgement, in case the node has lost its records.
        boolean repeat = work.filter(Work::concernsRunning).isPresent();
        // Nothing may be fetched while the node does not know which copies to keep.
        Optional<RolloutFailure> unkept =
                copies.filter(it -> repeat || !kept.equals(Optional.of(it))).flatMap(this::keep);
        if (work.isPresent()) {
            Optional<RolloutFailure> obstacle = work.filter(it -> it.step() == Work.Step.PREPARE)
                    .flatMap(it -> unkept.or(() -> refusalElsewhere(it.release())));
            if (obstacle.isPresent()) {
                report(new RolloutInput.Failed(obstacle.get()));
            } else if (!handOver.test(work.get())) {
                report(perform(work.get()));
            }
            return 0;
        }
        synchronized (this) {
            return closed ? Long.MAX_VALUE : core.idleMillis(clocks.get());
        }
    }

    private Optional<RolloutFailure> keep(RolloutEffect.Keep copies) {
        kept = Optional.empty();
        try {
            host.keep(copies);
            kept = Optional.of(copies);
            return Optional.empty();
        } catch (RolloutFailure e) {
            return Optional.of(e);
        }
    }

    /** Others' verdicts count only for a follower that has a delay, runs another release, and has no verdict of its own. */
    private Optional<RolloutFailure> refusalElsewhere(Release release) {
        RolloutStatus now = status();
        boolean tried = now.problem()
                .filter(it -> it.kind() != RolloutFailure.Kind.TRANSIENT && !it.isHearsay())
                .isPresent();
        if (tried
                || now.policy().delay().maxMillis() == 0
                || now.running()
                        .filter(it ->
                                !it.isSame(release) && !now.state().backlog().isStepBack(it, release))
                        .isEmpty()) {
            return Optional.empty();
        }
        try {
            host.requireUnrefused(release);
            return Optional.empty();
        } catch (RolloutFailure e) {
            return Optional.of(e);
        }
    }

    private RolloutInput.Result perform(Work work) {
        Release release = work.release();
        try {
            return switch (work.step()) {
                case JUDGE ->
                    host.judge(release)
                            .<RolloutInput.Result>map(RolloutInput.Approved::new)
                            .orElseGet(RolloutInput.Lost::new);
                case INSPECT -> new RolloutInput.Inspected(host.inspect(release));
                case PREPARE -> new RolloutInput.Approved(host.prepare(release, () -> needs(work)));
                case LOOK_UP -> done(this::lookUp);
                case SWITCH ->
                    done(() -> {
                        flush();
                        host.switchTo(release, sinceMillis());
                    });
                case ACTIVATE -> done(() -> host.activate(release, sinceMillis()));
            };
        } catch (RolloutFailure e) {
            return new RolloutInput.Failed(e);
        }
    }

    private static RolloutInput.Result done(Runnable work) {
        work.run();
        return new RolloutInput.Done();
    }

    private void lookUp() {
        try {
            report(new RolloutInput.Sighted(host.lookUp()));
        } catch (RolloutFailure e) {
            report(new RolloutInput.LookupFailed(e));
        }
    }

    private synchronized boolean needs(Work work) {
        return !closed && core.needs(work);
    }

    private long sinceMillis() {
        return core.status(clocks.get()).state().sinceMillis();
    }

    /** Carries out the effects that cannot wait, and returns all effects. */
    private List<RolloutEffect> step(RolloutInput input) {
        List<RolloutEffect> effects = new ArrayList<>();
        if (closed) {
            return effects;
        }
        core.step(input, clocks.get(), effects::add);
        first(effects, RolloutEffect.Store.class).ifPresent(it -> unstored = Optional.of(it.state()));
        first(effects, RolloutEffect.Withdraw.class).ifPresent(_ -> {
            host.withdraw();
            kept = Optional.empty();
        });
        first(effects, RolloutEffect.Event.class).ifPresent(host::log);
        try {
            flush();
        } catch (RolloutFailure _) {
            // The next step tries again, and a switch fails with this cause.
        }
        // A switch shows only when it has succeeded.
        if (first(effects, Work.class)
                .filter(it -> it.step() == Work.Step.SWITCH)
                .isEmpty()) {
            status.set(core.status(clocks.get()));
        }
        return effects;
    }

    private void flush() {
        unstored.ifPresent(host::store);
        unstored = Optional.empty();
    }

    /** The core gives at most one effect of each type in a step. */
    private static <T> Optional<T> first(List<RolloutEffect> effects, Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
