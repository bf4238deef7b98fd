package org.nonos.mesh.simulator.mesh;

import java.util.EnumMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.RoutingInput;

/** Counts which of the honest nodes' draws fall on false identities, once the flood is over. */
final class FalseShares implements Tap {
    enum Draw {
        INTRODUCTION_POINT,
        RENDEZVOUS_POINT,
        DIAL,
        NEWCOMERS_DIAL
    }

    private static final long NEW_MILLIS = 60_000;

    private final Map<Draw, IntSummaryStatistics> draws = new EnumMap<>(Draw.class);
    private final long fromMillis;

    FalseShares(long fromMillis) {
        this.fromMillis = fromMillis;
    }

    @Override
    public RoutingInput.AcquireSet requested(SimulatedNode origin, RoutingInput.AcquireSet request) {
        switch (request.purpose()) {
            case SERVICE_INTRODUCTION ->
                count(Draw.INTRODUCTION_POINT, origin, request.destinations().getFirst());
            case CLIENT_RENDEZVOUS ->
                count(Draw.RENDEZVOUS_POINT, origin, request.destinations().getFirst());
            default -> {}
        }
        return request;
    }

    @Override
    public void dialled(SimulatedNode origin, NodeId peer) {
        count(origin.upMillis() < NEW_MILLIS ? Draw.NEWCOMERS_DIAL : Draw.DIAL, origin, peer);
    }

    /** An identity with an invented address is no node of the network. */
    private void count(Draw draw, SimulatedNode origin, NodeId drawn) {
        if (origin.isHonest() && origin.clocks().wallMillis() >= MeshSettings.EPOCH_MILLIS + fromMillis) {
            draws.computeIfAbsent(draw, _ -> new IntSummaryStatistics())
                    .accept(
                            origin.network()
                                            .find(drawn)
                                            .filter(SimulatedNode::isHonest)
                                            .isPresent()
                                    ? 0
                                    : 1);
        }
    }

    double of(Draw draw) {
        return draws.get(draw).getAverage();
    }

    /** Three standard deviations above the share, for as many draws as there were. */
    double bound(Draw draw, double share) {
        return share + 3 * Math.sqrt(share * (1 - share) / draws.get(draw).getCount());
    }

    @Override
    public String toString() {
        return draws.entrySet().stream()
                .map(it -> it.getKey() + " " + it.getValue().getSum() + " of "
                        + it.getValue().getCount())
                .collect(Collectors.joining(", "));
    }
}
