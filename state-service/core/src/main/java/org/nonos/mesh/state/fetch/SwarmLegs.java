package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.LegState;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.message.StreamMessage.Need;

/**
 * Chooses the nodes that a fetch in a swarm keeps legs to. The fetch has at most one leg to each busy holder, and fills
 * its other legs from referrals and holder records. It replaces legs that have delivered nothing for a while.
 */
final class SwarmLegs {

    /** The legs are compared this often. */
    private static final long REVIEW_MILLIS = 1_000;

    /** A leg that is this long without an answer no longer counts as a source. */
    static final long IDLE_MILLIS = 2_000;

    /** A leg whose node has had nothing to deliver for this long is replaced. Each new leg costs three handshakes. */
    private static final long KEPT_MILLIS = 8_000;

    /** A member keeps this many more legs than a lone fetch, so that its load spreads over many uplinks. */
    private static final int MEMBER_LEGS = 4;

    /** On congested lines a leg may be silent for this many answer times of the best leg, because more legs would add to the congestion. */
    private static final int OVERDUE_ANSWERS = 6;

    private static final long MAX_OVERDUE_MILLIS = 5_000;

    /** A node that was left is not tried again for this time, which doubles with each visit that brings nothing. */
    private static final Backoff PAUSES = new Backoff(2_000, 8_000);

    /** Legs that no longer count may still answer, so they stay open up to this total. */
    private static final int MAX_LIVE_LEGS = 12;

    /** A fetch whose sources have nothing more for it adds up to this many legs. */
    private static final int EXTRA_LEGS = 3;

    private static final int MAX_REMEMBERED = 256;
    private static final int MAX_BUSY_HOLDERS = 8;

    private final TransferLegs legs;
    private final Referrals referrals;
    private final GenerationWindow window;
    private final Transfer.Parts parts;
    private final SwarmMembership membership;
    private final Map<NodeId, Visits> visits = new BoundedMap<>(MAX_REMEMBERED);
    private final Set<NodeId> busyHolders = Collections.newSetFromMap(new BoundedMap<>(MAX_BUSY_HOLDERS));
    private long reviewAtMillis = Long.MIN_VALUE;

    private record Visits(int fruitless, long pausedUntilMillis) {}

    SwarmLegs(
            TransferLegs legs,
            Referrals referrals,
            GenerationWindow window,
            SwarmMembership membership,
            Transfer.Parts parts) {
        this.legs = legs;
        this.referrals = referrals;
        this.window = window;
        this.membership = membership;
        this.parts = parts;
    }

    /** Notes whether a leg's node is a busy holder. Other legs stop using a busy holder as a relay. */
    void heard(Leg leg) {
        if (!leg.supply().isBusyHolder()) {
            busyHolders.remove(leg.holder());
        } else if (busyHolders.add(leg.holder())) {
            legs.open().stream()
                    .filter(other -> other.way().relays().contains(leg.holder()))
                    .forEach(Leg::drain);
        }
    }

    /** Treats the holders that have not answered as busy. One leg to each stays, so a peer's lie cannot keep the fetch from them. */
    void presumeHoldersBusy(Effects<StateEffect> out) {
        legs.open().forEach(leg -> busyHolders.add(leg.holder()));
        for (Leg leg : legs.live()) {
            if (!busyHolders.add(leg.holder()) && !leg.waits() && !leg.isOpen()) {
                leg.close(LegState.CLOSED, out);
            }
        }
    }

    void delivered(NodeId node, long nowMillis) {
        visits.put(node, new Visits(0, nowMillis + PAUSES.firstMillis()));
    }

    /**
     * Drains the legs that are of no use, and opens others.
     *
     * @param stalled whether no shard has arrived for a while
     * @param need is what the fetch currently asks of busy holders
     */
    void maintain(boolean stalled, Need need, long nowMillis, Effects<StateEffect> out) {
        boolean insisting = need == Need.EVERYTHING;
        legs.drainExpiring(nowMillis);
        drainUnwanted(stalled, insisting, nowMillis);
        Optional<Leg> worst = Optional.empty();
        boolean reviewing = nowMillis >= reviewAtMillis;
        if (reviewing) {
            reviewAtMillis = nowMillis + REVIEW_MILLIS;
            worst = leastUseful(nowMillis);
        }
        int missing = wanted() - sources(nowMillis).size();
        int room = Math.min(FetchOptions.MAX_LEGS, MAX_LIVE_LEGS - legs.live().size());
        List<NodeId> chosen = new ArrayList<>();
        if (stalled || insisting) {
            busyHolderToRevisit(insisting, nowMillis).ifPresent(chosen::add);
        }
        int revisits = chosen.size();
        choose(Math.min(room, revisits + missing + (worst.isPresent() ? 1 : 0)), chosen, reviewing, nowMillis);
        if (chosen.size() - revisits > missing) {
            worst.ifPresent(Leg::drain);
        }
        if (reviewing && need != Need.UNSENT && chosen.isEmpty() && missing > -EXTRA_LEGS) {
            choose(Math.min(room, 1), chosen, false, nowMillis);
        }
        if (!chosen.isEmpty()) {
            chosen.forEach(node -> visiting(node, nowMillis));
            legs.openTo(chosen, Set.copyOf(busyHolders), false, nowMillis, out);
        }
    }

    private int wanted() {
        return legs.wanted() + (membership.isSharing() ? MEMBER_LEGS : 1);
    }

    private void drainUnwanted(boolean stalled, boolean insisting, long nowMillis) {
        Set<NodeId> reached = new HashSet<>();
        boolean hasSources = !sources(nowMillis).isEmpty();
        for (Leg leg : legs.open()) {
            LegSupply supply = leg.supply();
            boolean second = supply.isKnown() && !reached.add(leg.holder()) && !supply.isIdleHolder();
            boolean needed = supply.isBusyHolder()
                    ? insisting || !hasSources
                    : stalled && window.needsAnyOf(supply.generations());
            if (second || (supply.isTurnedAway() && !needed && leg.asked() == 0)) {
                leg.drain();
            }
        }
    }

    /** Returns the legs that count towards the wanted number. */
    List<Leg> sources(long nowMillis) {
        long patienceMillis = Math.clamp(
                (long) (OVERDUE_ANSWERS * LegLoad.bestAnswerMillis(legs.open())), IDLE_MILLIS, MAX_OVERDUE_MILLIS);
        return legs.live().stream()
                .filter(leg -> !leg.isDraining()
                        && !busyHolders.contains(leg.holder())
                        && !leg.isOverdue(patienceMillis, nowMillis))
                .toList();
    }

    private Optional<Leg> leastUseful(long nowMillis) {
        if (parts.sessions().inflow().staysBelow(LegThrottle.SLOW_BYTES_PER_SECOND, nowMillis)) {
            // Behind a slow holder, every member has nothing for minutes.
            return Optional.empty();
        }
        return sources(nowMillis).stream()
                .filter(leg -> leg.isOpen() && leg.fruitlessMillis(nowMillis) >= KEPT_MILLIS && leg.asked() == 0)
                .max(Comparator.comparingLong(leg -> leg.fruitlessMillis(nowMillis)));
    }

    private Optional<NodeId> busyHolderToRevisit(boolean insisting, long nowMillis) {
        long reached = legs.live().stream()
                .filter(leg -> busyHolders.contains(leg.holder()))
                .count();
        return busyHolders.stream()
                .filter(holder -> reached < (insisting ? FetchOptions.MAX_LEGS : 1) && isEligible(holder, nowMillis))
                .findFirst();
    }

    /** Nodes that this fetch has not tried come first. */
    private void choose(int count, List<NodeId> chosen, boolean reviewing, long nowMillis) {
        Predicate<NodeId> eligible =
                node -> !chosen.contains(node) && !busyHolders.contains(node) && isEligible(node, nowMillis);
        while (chosen.size() < count) {
            Optional<NodeId> next = candidate(eligible.and(node -> !visits.containsKey(node)))
                    .or(() -> candidate(eligible))
                    .or(() -> idleHolder(chosen).filter(_ -> reviewing));
            if (next.isEmpty()) {
                return;
            }
            chosen.add(next.get());
        }
    }

    /** Holder records and referrals get equal chances, so that neither kind can be used to hide the other. */
    private Optional<NodeId> candidate(Predicate<NodeId> eligible) {
        Optional<NodeId> holder = parts
                .ranking()
                .orderPeers(legs.holders().stream().filter(eligible).toList())
                .stream()
                .findFirst();
        return holder.filter(_ -> parts.random().nextBoolean())
                .or(() -> referrals.follow(eligible, parts.time().nowMillis()))
                .or(() -> holder);
    }

    /** When the crowd has gone, a fetch again uses several legs to one holder. */
    private Optional<NodeId> idleHolder(List<NodeId> chosen) {
        return legs.open().stream()
                .filter(leg -> leg.supply().isIdleHolder() && leg.shards() > 0)
                .map(Leg::holder)
                .filter(holder -> legs.endingAt(holder).size() + Collections.frequency(chosen, holder) < legs.wanted())
                .findFirst();
    }

    private boolean isEligible(NodeId node, long nowMillis) {
        Visits earlier = visits.get(node);
        return (earlier == null || nowMillis >= earlier.pausedUntilMillis())
                && !legs.isExcluded(node)
                && !parts.ranking().isDistrustedPeer(node)
                && legs.endingAt(node).isEmpty();
    }

    private void visiting(NodeId node, long nowMillis) {
        Visits earlier = visits.get(node);
        int fruitless = earlier == null ? 0 : earlier.fruitless();
        visits.put(node, new Visits(fruitless + 1, nowMillis + PAUSES.pauseMillis(fruitless)));
    }
}
