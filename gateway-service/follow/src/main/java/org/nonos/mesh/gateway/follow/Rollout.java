package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;

/**
 * Decides which version one follow runs. Any thread may report a lookup, and one thread calls {@link #advance}. The lock is never held
 * during a lookup, a fetch or a probe, so every step checks afterwards that its version is still wanted.
 */
final class Rollout {

    static final String NO_CAPSULE =
            "The zone has no such label, or the label names no capsule; check the spelling, or publish with mesh capsule publish --as.";

    private static final String UNCONFIRMED =
            "No other node that has the zone can be reached; mesh doctor checks the connection.";
    private static final long UPKEEP_MILLIS = Intervals.MINUTE;

    /** The publisher may take a version back during a delay or a long fetch, so an older lookup is repeated before a switch. */
    private static final long FRESH_MILLIS = 30 * Intervals.SECOND;

    /** Both limits are longer than two of the longest pauses between lookups. */
    private static final long STALE_MILLIS = 2 * Intervals.HOUR;

    private static final long METERED_STALE_MILLIS = 12 * Intervals.HOUR;

    private final FollowParts parts;
    private final ZoneContext context;
    private final CapsuleHost host;
    private final Retries retries;
    private final long openedAtMillis;
    private final AtomicLong switches = new AtomicLong();
    private volatile FollowState state;
    private volatile Optional<ZoneFailure> lookupFailure = Optional.empty();
    private volatile long freshUntilMillis = Long.MIN_VALUE;
    private volatile boolean closed;

    Rollout(FollowParts parts, FollowState state) {
        this.parts = parts;
        this.context = parts.context();
        this.host = parts.host();
        this.retries = new Retries(context);
        this.openedAtMillis = context.steadyMillis();
        this.state = state;
    }

    FollowState state() {
        return state;
    }

    boolean isClosed() {
        return closed;
    }

    /** Nothing is stored or switched after this returns. What is served stays. */
    synchronized void close() {
        closed = true;
    }

    /** Replaces the follow's stored options, and returns the rollout that takes this one's place. */
    synchronized Rollout replace(FollowSpec spec) {
        FollowSpec.Terms before = state.spec().terms();
        store(state.under(spec, false));
        close();
        if (before.serves() != spec.terms().serves()
                || before.atNode() != spec.terms().atNode()) {
            host.withdraw(spec.name());
        }
        return new Rollout(parts, state);
    }

    synchronized void remove() {
        parts.rows().remove(FollowRows.key(state.spec().name()));
        close();
        host.withdraw(state.spec().name());
    }

    /** Serves the stored version, which needs neither the network nor the other layers. */
    synchronized void resume() {
        if (!closed && state.installed().approved() && state.spec().terms().serves()) {
            state.running()
                    .ifPresent(
                            it -> host.serve(state.spec(), it, state.installed().sinceMillis()));
        }
    }

    void retryNow() {
        retries.reset();
    }

    /** @throws ZoneFailure if the zone cannot be read, which the status then shows too */
    LabelSource.Sighting lookUp(boolean recheck) {
        try {
            LabelSource.Sighting sighting = parts.labels().lookUp(state.spec(), recheck);
            saw(sighting);
            return sighting;
        } catch (ZoneFailure e) {
            lookupFailure = Optional.of(e);
            freshUntilMillis = Long.MIN_VALUE;
            throw e;
        }
    }

    synchronized void saw(LabelSource.Sighting sighting) {
        FollowState before = state;
        int order = before.seen().zone().equals(sighting.zone())
                ? sighting.version().compareTo(before.seen().version())
                : 1;
        if (order < 0) {
            return;
        }
        // A head that is new here has come from another node, even if only this node's own directory shows it.
        boolean confirmed = sighting.capsule().isPresent() && (sighting.confirmed() || order > 0);
        FollowState next = before.with(new FollowState.Seen(
                sighting.zone(),
                sighting.version(),
                sighting.expiresAtMillis(),
                confirmed ? context.nowMillis() : before.seen().confirmedAtMillis()));
        store(sighting.capsule()
                .map(id -> want(
                        next, new Release(sighting.zone(), sighting.version().revision(), id, Release.Details.UNKNOWN)))
                .orElse(next));
        if (confirmed && (order > 0 || lookupFailure.isPresent())) {
            if (state.wanted().filter(before::wants).isPresent()) {
                retries.hurry();
            } else {
                retries.reset();
            }
        }
        freshUntilMillis = confirmed ? context.steadyMillis() + FRESH_MILLIS : Long.MIN_VALUE;
        lookupFailure = confirmed
                ? Optional.empty()
                : Optional.of(
                        sighting.capsule().isEmpty()
                                ? new ZoneFailure(ZoneFailure.Reason.UNKNOWN_NAME, NO_CAPSULE)
                                : new ZoneFailure(ZoneFailure.Reason.UNREACHABLE, UNCONFIRMED));
    }

    /** Every new capsule waits for its own delay, and a renewal of the zone does not restart it. */
    private FollowState want(FollowState from, Release named) {
        Release known =
                from.releases().filter(named::isSame).findFirst().orElse(named).at(named.revision());
        return from.wanting(
                known,
                from.wants(named)
                        ? from.switchAtMillis()
                        : context.nowMillis() + from.spec().delay().drawMillis(context.random()));
    }

    /** Does what is due, and returns the milliseconds until it should be called again. */
    long advance() {
        if (retries.waitMillis() > 0) {
            return retries.waitMillis();
        }
        FollowState before = state;
        try {
            before.running().ifPresent(this::maintain);
            limitDelay();
            FollowState now = state;
            long delayMillis = delayMillis(now);
            if (delayMillis == 0 && !now.isCurrent()) {
                now.wanted().ifPresent(this::install);
            }
            retries.reset();
            return delayMillis == 0 ? UPKEEP_MILLIS : Math.min(delayMillis, UPKEEP_MILLIS);
        } catch (FollowFailure e) {
            return failed(before, e);
        } catch (ZoneFailure e) {
            return failed(
                    before,
                    new FollowFailure(
                            e.reason() == ZoneFailure.Reason.NO_ROOM
                                    ? ErrorCodes.RESOURCE_EXHAUSTED
                                    : ErrorCodes.LINK_UNREACHABLE,
                            e.sentence(),
                            false));
        }
    }

    private synchronized long failed(FollowState before, FollowFailure failure) {
        if (before.wanted().map(state::wants).orElse(true)) {
            retries.failed(failure);
        }
        return retries.waitMillis();
    }

    /** A node that runs nothing takes a version at once. */
    private long delayMillis(FollowState of) {
        return of.running().isEmpty() || of.isCurrent() ? 0 : Math.max(0, of.switchAtMillis() - context.nowMillis());
    }

    /** The clock may have been set back, or the operator may have shortened the delay. */
    private synchronized void limitDelay() {
        long latestMillis = context.nowMillis() + state.spec().delay().maxMillis();
        if (state.switchAtMillis() > latestMillis) {
            state.wanted().ifPresent(it -> store(state.wanting(it, latestMillis)));
        }
    }

    /** Keeps the running version pinned, fetches it again if it is lost, and checks it under new terms. */
    private void maintain(Release running) {
        state.installed().previous().ifPresent(this::claim);
        boolean held = claim(running);
        if (held ? !state.installed().approved() : state.isCurrent()) {
            try {
                host.prepare(state.spec(), running.capsule(), () -> isWanted(running));
                approve(true);
            } catch (FollowFailure e) {
                if (!e.isRefusal()) {
                    throw e;
                }
                approve(false);
            }
        }
        resume();
    }

    private synchronized void approve(boolean approved) {
        store(state.with(state.installed().withRunning(state.running().filter(_ -> approved), approved)));
        if (!approved && !closed) {
            host.withdraw(state.spec().name());
        }
    }

    private void install(Release release) {
        FollowSpec spec = state.spec();
        claim(release);
        learn(release, host.prepare(spec, release.capsule(), () -> isWanted(release)));
        if (spec.terms().serves() && isWanted(release)) {
            host.probe(spec, release.capsule());
        }
        if (isWanted(release) && context.steadyMillis() >= freshUntilMillis) {
            // While the label is unreadable, the other loop keeps looking it up and ends the retry's pause.
            if (lookupFailure.isEmpty()) {
                lookUp(false);
            }
            lookupFailure.ifPresent(failure -> {
                throw failure;
            });
        }
        commit(release);
        parts.pins().sweep();
    }

    private boolean claim(Release release) {
        return parts.pins().claim(release.capsule(), state.spec().terms().listed());
    }

    private boolean isWanted(Release release) {
        return !closed && state.wants(release);
    }

    private synchronized void learn(Release release, Release.Details details) {
        state.wanted()
                .filter(release::isSame)
                .ifPresent(it -> store(state.wanting(it.with(details), state.switchAtMillis())));
    }

    /** The row is written first, so that no restart brings back a version that visitors have seen replaced. */
    private synchronized void commit(Release release) {
        FollowState before = state;
        if (!isWanted(release) || delayMillis(before) > 0) {
            return;
        }
        // Browsers compare Last-Modified in whole seconds, so each version needs a later second.
        long sinceMillis = Math.max(context.nowMillis(), before.installed().sinceMillis() + Intervals.SECOND);
        FollowState next = before.with(new FollowState.Installed(
                before.wanted(), before.running().or(before.installed()::previous), sinceMillis, true));
        write(next);
        try {
            if (next.spec().terms().serves()) {
                host.serve(next.spec(), next.running().orElseThrow(), sinceMillis);
            }
        } catch (FollowFailure e) {
            write(before);
            throw e;
        }
        switches.incrementAndGet();
        retries.reset();
        state = next;
    }

    private void store(FollowState next) {
        if (!closed && !next.equals(state)) {
            write(next);
            state = next;
        }
    }

    private void write(FollowState row) {
        parts.rows().put(FollowRows.key(row.spec().name()), row);
    }

    /** Takes no lock, so it does not wait for the disk. */
    FollowStatus status() {
        FollowState now = state;
        FollowState.Seen seen = now.seen();
        Optional<ZoneFailure> lookup = lookupFailure;
        Optional<FollowFailure> problem = retries.problem();
        long ageMillis = seen.confirmedAtMillis() == 0
                ? context.steadyMillis() - openedAtMillis
                : Math.max(0, context.nowMillis() - seen.confirmedAtMillis());
        boolean stale = ageMillis > (parts.metered() ? METERED_STALE_MILLIS : STALE_MILLIS)
                || lookup.filter(it -> it.reason() != ZoneFailure.Reason.UNREACHABLE)
                        .isPresent();
        return new FollowStatus(
                now,
                problem.isPresent() ? FollowStatus.Phase.FAILED : phase(now),
                stale,
                ageMillis,
                switches.get(),
                problem,
                lookup.map(ZoneFailure::sentence));
    }

    private FollowStatus.Phase phase(FollowState of) {
        if (of.wanted().isEmpty()) {
            return FollowStatus.Phase.RESOLVING;
        }
        if (!of.installed().approved()) {
            return FollowStatus.Phase.FETCHING;
        }
        if (of.isCurrent()) {
            return FollowStatus.Phase.CURRENT;
        }
        return delayMillis(of) > 0 ? FollowStatus.Phase.WAITING : FollowStatus.Phase.FETCHING;
    }
}
