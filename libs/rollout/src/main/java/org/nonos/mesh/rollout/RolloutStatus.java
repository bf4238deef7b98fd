package org.nonos.mesh.rollout;

import java.time.Duration;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.rollout.follow.FollowDelay;

/**
 * One follow as its operator sees it at one moment.
 *
 * @param next the release that the follower is working on
 * @param problem why a release does not run
 * @param lastFailure is like {@code problem}, but includes a failure that may still pass by itself
 * @param lookupProblem why the last lookup did not confirm the label
 * @param switches the number of releases taken since the follow was opened
 * @param openedAtMillis the time on the steady clock at which the follow was opened
 */
public record RolloutStatus(
        RolloutState state,
        RolloutPolicy policy,
        Verdict verdict,
        Optional<Release> next,
        Optional<RolloutFailure> problem,
        Optional<RolloutFailure> lastFailure,
        Optional<RolloutFailure> lookupProblem,
        long switches,
        long openedAtMillis,
        Clocks clocks) {
    /** A follow counts as behind if it has not switched for this long after the end of a delay. */
    public static final long MAX_LAG_MILLIS = Duration.ofHours(1).toMillis();

    /** What this process has found out about the running release. */
    public enum Verdict {
        UNJUDGED,
        /** The release meets the terms, and is about to be put to use. */
        APPROVED,
        /** The release meets the terms, and is in use. */
        ACTIVE,
        REFUSED,
        LOST
    }

    /** How far the follow has come with the wanted release. */
    public enum Phase {
        RESOLVING,
        WAITING,
        FETCHING,
        CURRENT,
        FAILED
    }

    /** Describes a follow that nobody runs yet. Only the stored state is known of it. */
    public static RolloutStatus stored(RolloutState state, Clocks now) {
        return new RolloutStatus(
                state,
                new RolloutPolicy(FollowDelay.NONE, true, Long.MAX_VALUE, Long.MAX_VALUE),
                Verdict.UNJUDGED,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                now.steadyMillis(),
                now);
    }

    RolloutStatus at(Clocks now) {
        return new RolloutStatus(
                state, policy, verdict, next, problem, lastFailure, lookupProblem, switches, openedAtMillis, now);
    }

    /** Returns this status with a fault of the running release that the host has found. A successor or another problem takes priority. */
    public RolloutStatus failing(RolloutFailure fault) {
        return next.isPresent() || problem.isPresent()
                ? this
                : new RolloutStatus(
                        state,
                        policy,
                        verdict,
                        next,
                        Optional.of(fault),
                        Optional.of(fault),
                        lookupProblem,
                        switches,
                        openedAtMillis,
                        clocks);
    }

    public Phase phase() {
        if (problem.isPresent()) {
            return Phase.FAILED;
        }
        if (state.wanted().isEmpty()) {
            return Phase.RESOLVING;
        }
        if (verdict != Verdict.ACTIVE || next.isPresent()) {
            return Phase.FETCHING;
        }
        return state.backlog().waiting().isEmpty() ? Phase.CURRENT : Phase.WAITING;
    }

    /** Returns the running release if it has been found to meet today's terms. */
    public Optional<Release> accepted() {
        return state.running().filter(_ -> verdict == Verdict.APPROVED || verdict == Verdict.ACTIVE);
    }

    /** Returns the release that ran last, unless today's terms refuse it. */
    public Optional<Release> running() {
        return state.running().filter(_ -> verdict != Verdict.REFUSED);
    }

    /** Returns the release that ran last if today's terms refuse it. It runs again if the terms are changed back. */
    public Optional<Release> suspended() {
        return state.running().filter(_ -> verdict == Verdict.REFUSED);
    }

    /** Returns the time of day at which the next delay ends, or 0 if the follow is not waiting for one. */
    public long switchAtMillis() {
        return phase() == Phase.WAITING
                ? state.backlog()
                        .candidates(policy)
                        .mapToLong(Backlog.Entry::dueAtMillis)
                        .min()
                        .orElse(0)
                : 0;
    }

    /** Returns the time of day since which a delay has ended without a switch, or 0 if none has. */
    public long behindSinceMillis() {
        return state.backlog().behindSinceMillis(clocks.earliestMillis());
    }

    /** Returns the time since another node confirmed the label, or since the follow was opened if none has. */
    public long ageMillis() {
        long confirmedAtMillis = state.seen().confirmedAtMillis();
        return confirmedAtMillis == 0
                ? clocks.steadyMillis() - openedAtMillis
                : Math.max(0, clocks.wallMillis() - confirmedAtMillis);
    }

    /** Returns whether the label has expired, is gone, or has not been confirmed for hours. */
    public boolean stale() {
        return ageMillis() > policy.staleMillis()
                || lookupProblem
                        .filter(it -> it.kind() != RolloutFailure.Kind.TRANSIENT)
                        .isPresent();
    }

    /**
     * Returns whether a head is in the last third of its life, which is 30 days by default. A running owner renews a head in the first
     * quarter, so such a head means that the owner is away.
     */
    public static boolean expiresSoon(long signedAtMillis, long expiresAtMillis, long nowMillis) {
        return signedAtMillis > 0
                && nowMillis < expiresAtMillis
                && expiresAtMillis - nowMillis < (expiresAtMillis - signedAtMillis) / 3;
    }
}
