package org.nonos.mesh.routing.path;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Notices guards that block this node, and routes around them. A guard can make any later hop look dead, so the evidence is a comparison:
 * another guard reaches a destination that this one does not. This class only reorders the kept guards, and never draws a new one.
 *
 * <p>All times are those of the wall clock, as in {@link Guards}. Nothing here survives a restart.
 */
public final class BlockingGuards implements FirstHops {

    /** Says how a guard blocks this node. */
    public enum Symptom {
        REFUSES_LINK,
        IGNORES_REQUESTS,
        DROPS_CIRCUITS
    }

    /** Names a guard for the operator's finding. */
    public record Blocker(NodeId guard, Symptom symptom) {}

    /** One failure is usually a dead relay, and a request has time for only three silent attempts. */
    private static final int FAILURES_TO_AVOID = 2;

    /** One comparison also goes against an honest guard if the destination has just come back. */
    private static final int COMPARISONS_TO_JUDGE = 2;

    /** The link of a dead guard times out within this time. */
    private static final long LINK_TIMEOUT_MILLIS = 30_000;

    private static final long AVOID_MILLIS = 60_000;
    private static final long VERDICT_MILLIS = 600_000;
    private static final int MAX_DESTINATIONS = 64;
    private static final long NEVER = 0;

    private record Failures(int count, long atMillis) {}

    /** Holds what has gone wrong since the guard last carried an answer. */
    private static final class Trouble {
        final Map<NodeId, Failures> byDestination = new BoundedMap<>(MAX_DESTINATIONS);
        int lostComparisons;
        long droppedAtMillis = NEVER;
        long ignoredAtMillis = NEVER;
        boolean dialFailed;
        long reachedAtMillis = NEVER;
        long refusedAtMillis = NEVER;

        int failures(NodeId destination, long nowMillis) {
            Failures failures = byDestination.get(destination);
            return failures != null && isWithin(AVOID_MILLIS, failures.atMillis(), nowMillis) ? failures.count() : 0;
        }
    }

    private final Guards guards;
    private final Map<NodeId, Trouble> byGuard = new TreeMap<>();
    private long carriedAtMillis = NEVER;

    public BlockingGuards(Guards guards) {
        this.guards = guards;
    }

    @Override
    public List<NodeId> inOrder(long nowMillis) {
        List<NodeId> kept = guards.inOrder(nowMillis);
        return byGuard.isEmpty()
                ? kept
                : kept.stream()
                        .sorted(Comparator.comparing(guard -> dropsCircuits(guard, nowMillis)))
                        .toList();
    }

    /** If every usable guard fails to reach the destination, the fault is probably the destination's, and none is avoided. */
    @Override
    public Set<NodeId> avoidedFor(NodeId destination, long nowMillis) {
        Set<NodeId> avoided = byGuard.entrySet().stream()
                .filter(it -> dropsCircuits(it.getKey(), nowMillis)
                        || it.getValue().failures(destination, nowMillis) >= FAILURES_TO_AVOID)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        boolean hasOther = !avoided.isEmpty()
                && guards.inOrder(nowMillis).stream()
                        .anyMatch(it ->
                                !avoided.contains(it) && !it.equals(destination) && guards.isUsable(it, nowMillis));
        return hasOther ? avoided : Set.of();
    }

    /** The first hop has answered, and the build has failed at a later one. */
    public void failedBehind(Path path, long nowMillis) {
        count(path, 1, nowMillis);
    }

    /** The circuit was built, but its user has got no answer. */
    public void stalled(Path path, long nowMillis) {
        count(path, FAILURES_TO_AVOID, nowMillis);
    }

    private void count(Path path, int failures, long nowMillis) {
        NodeId destination = path.destination();
        trouble(path.hops().getFirst())
                .ifPresent(it -> it.byDestination.put(
                        destination, new Failures(it.failures(destination, nowMillis) + failures, nowMillis)));
    }

    /** The first hop has not completed its own handshake. */
    public void ignored(NodeId firstHop, long nowMillis) {
        trouble(firstHop)
                .filter(it -> guards.isLinked(firstHop) && !isWithin(VERDICT_MILLIS, it.ignoredAtMillis, nowMillis))
                .ifPresent(it -> it.ignoredAtMillis = nowMillis);
    }

    /** A guard that answers as a later hop is alive. It must not be dialled for that, because the dial would tell it whose circuit this is. */
    public void built(Path path, long nowMillis) {
        for (NodeId hop : path.hops()) {
            Trouble trouble = byGuard.get(hop);
            if (trouble != null && hop.equals(path.hops().getFirst())) {
                trouble.ignoredAtMillis = NEVER;
            } else if (trouble != null && trouble.dialFailed) {
                trouble.reachedAtMillis = nowMillis;
            }
        }
    }

    /** The circuit has brought its user an answer, which clears its guard and counts against those that have failed to. */
    public void carried(Path path, long nowMillis) {
        carriedAtMillis = nowMillis;
        byGuard.remove(path.hops().getFirst());
        for (Trouble other : byGuard.values()) {
            if (other.failures(path.destination(), nowMillis) >= FAILURES_TO_AVOID) {
                other.byDestination.clear();
                if (++other.lostComparisons >= COMPARISONS_TO_JUDGE) {
                    other.droppedAtMillis = nowMillis;
                }
            }
        }
    }

    public void dialFailed(NodeId node, long nowMillis) {
        trouble(node).filter(_ -> !guards.isLinked(node)).ifPresent(it -> {
            it.dialFailed = true;
            if (isWithin(VERDICT_MILLIS, it.reachedAtMillis, nowMillis)) {
                it.refusedAtMillis = nowMillis;
            }
        });
    }

    /** A guard cannot clear its dropped circuits by making a new link. */
    public void linkChanged(NodeId node) {
        Trouble trouble = byGuard.get(node);
        if (trouble != null) {
            trouble.dialFailed = false;
            trouble.ignoredAtMillis = NEVER;
            trouble.reachedAtMillis = NEVER;
            trouble.refusedAtMillis = NEVER;
        }
    }

    public List<Blocker> blockers(long nowMillis) {
        return byGuard.entrySet().stream()
                .flatMap(it -> Optional.ofNullable(symptom(it.getValue(), nowMillis))
                        .map(symptom -> new Blocker(it.getKey(), symptom))
                        .stream())
                .toList();
    }

    private @Nullable Symptom symptom(Trouble trouble, long nowMillis) {
        if (isWithin(VERDICT_MILLIS, trouble.refusedAtMillis, nowMillis)) {
            return Symptom.REFUSES_LINK;
        }
        if (isWithin(VERDICT_MILLIS, trouble.droppedAtMillis, nowMillis)) {
            return Symptom.DROPS_CIRCUITS;
        }
        boolean ignores = isWithin(VERDICT_MILLIS, trouble.ignoredAtMillis, nowMillis)
                && !isWithin(LINK_TIMEOUT_MILLIS, trouble.ignoredAtMillis, nowMillis)
                && carriedAtMillis >= trouble.ignoredAtMillis;
        return ignores ? Symptom.IGNORES_REQUESTS : null;
    }

    private boolean dropsCircuits(NodeId guard, long nowMillis) {
        Trouble trouble = byGuard.get(guard);
        return trouble != null && isWithin(VERDICT_MILLIS, trouble.droppedAtMillis, nowMillis);
    }

    private Optional<Trouble> trouble(NodeId node) {
        if (guards.keeps(node) && !byGuard.containsKey(node)) {
            byGuard.keySet().removeIf(it -> !guards.keeps(it));
            byGuard.put(node, new Trouble());
        }
        return Optional.ofNullable(byGuard.get(node));
    }

    /** A clock that was set back ends the interval instead of prolonging it. */
    private static boolean isWithin(long millis, long sinceMillis, long nowMillis) {
        return sinceMillis != NEVER && nowMillis >= sinceMillis && nowMillis - sinceMillis < millis;
    }
}
