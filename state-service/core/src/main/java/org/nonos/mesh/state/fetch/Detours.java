package org.nonos.mesh.state.fetch;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.swarm.Swarms;

/** Decides which relays the legs of a swarm avoid, and which leg is worth a new circuit around congested relays. */
final class Detours {

    /** A new circuit costs traffic and time, so it must promise one and a half times the rate. */
    private static final double MIN_GAIN = Math.log(1.5);

    /** A leg that has had no work for this long says nothing about the present load. */
    private static final long FRESH_MILLIS = 1_000;

    private final HopScores scores = new HopScores();
    private final Set<NodeId> busyHolders;

    /** @param busyHolders is a live view of the nodes that no leg should use as a relay */
    Detours(Set<NodeId> busyHolders) {
        this.busyHolders = busyHolders;
    }

    /** Measures the open legs, and returns the one that would gain most from other relays. */
    Optional<Leg> review(List<Leg> open, long nowMillis) {
        List<Leg> working = open.stream()
                .filter(leg -> leg.shards() >= Swarms.FIRST_WINDOW
                        && !leg.way().relays().isEmpty())
                .filter(leg -> leg.asked() > 0 || leg.fruitlessMillis(nowMillis) < FRESH_MILLIS)
                .toList();
        working.forEach(leg -> scores.measured(leg.way().path(), leg.pace().shardMillis()));
        scores.fit();
        return working.stream().max(Comparator.comparingDouble(this::gain)).filter(leg -> gain(leg) > MIN_GAIN);
    }

    /** Returns the relays that new legs to these sources should avoid. Several legs at once need all guards. */
    Set<NodeId> avoided(List<NodeId> sources) {
        Set<NodeId> avoid = new HashSet<>(busyHolders);
        if (sources.size() == 1) {
            advice(sources.getFirst()).ifPresent(it -> avoid.addAll(it.avoid()));
        }
        return avoid;
    }

    private double gain(Leg leg) {
        return advice(leg.holder())
                .filter(it -> !Collections.disjoint(it.avoid(), leg.way().relays()))
                .map(it -> scores.of(leg.way().relays()) - it.score())
                .orElse(0.0);
    }

    private Optional<HopScores.Advice> advice(NodeId source) {
        Set<NodeId> unusable = new HashSet<>(busyHolders);
        unusable.add(source);
        return scores.advise(unusable);
    }
}
