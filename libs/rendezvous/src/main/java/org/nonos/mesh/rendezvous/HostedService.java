package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Keeps one service reachable, in rounds: renews the introduction points that are old, adds those that are missing, one at a
 * time, and then publishes them. A point that is overdue does not hold up the round.
 */
final class HostedService {

    static final int POINTS = 3;

    private static final long ROUND_MICROS = 2_000_000;

    private final String id;
    private final OnionKeys handshakeKeys;
    private final RequestTable<HostEffect> requests;
    private final DirectoryView nodes;
    private final Function<NodeId, StreamRoute> newCircuit;
    private final RandomGenerator random;
    private final DescriptorPublisher publisher;
    private final IntroductionHandler introductions;
    private final List<HostedPoint> points = new ArrayList<>();

    /** Nodes that were asked in this round. */
    private final Set<NodeId> asked = new HashSet<>();

    private long nextRoundMicros;
    private HostEffect.@Nullable Reachability told;

    HostedService(
            ExposedService service,
            IdentityKey key,
            boolean multiplexing,
            RequestTable<HostEffect> requests,
            DirectoryView nodes,
            Function<NodeId, StreamRoute> newCircuit,
            RandomGenerator random,
            Clocks now) {
        this.id = service.id();
        this.handshakeKeys = ServiceKeys.handshakeKeys(key);
        this.requests = requests;
        this.nodes = nodes;
        this.newCircuit = newCircuit;
        this.random = random;
        this.publisher = new DescriptorPublisher(service, key, requests, nodes, random);
        this.introductions =
                new IntroductionHandler(service, ServiceKeys.address(key), multiplexing, requests, random, now);
        // What a node without services knows of others may be old: news of them gets a moment to arrive.
        this.nextRoundMicros = now.steadyMicros() + ROUND_MICROS;
    }

    void tick(Clocks now, Effects<HostEffect> out) {
        if (now.steadyMicros() >= nextRoundMicros) {
            beginRound(now, out);
        }
    }

    /** The point does not wait for its turn, because one relay may carry the streams to all three. */
    void draining(long stream, Clocks now, Effects<HostEffect> out) {
        for (HostedPoint point : points) {
            if (point.noteDraining(stream) && !point.isEstablishing()) {
                point.establish(newCircuit.apply(point.node()), now, out);
            }
        }
    }

    /** Continues the round that is under way, if there is one. */
    void beginRound(Clocks now, Effects<HostEffect> out) {
        if (points.stream().noneMatch(HostedPoint::isEstablishing)) {
            asked.clear();
            retireEarlyPoint(now, out);
        }
        proceed(now, out);
    }

    /** Points drawn while few nodes were known are this node and its first peers. One a round is closed, so the others serve. */
    private void retireEarlyPoint(Clocks now, Effects<HostEffect> out) {
        if (standing().size() == POINTS) {
            points.stream()
                    .filter(point -> point.isOld(now) && 2 * point.drawnAmong() <= nodes.size())
                    .findFirst()
                    .ifPresent(point -> point.close(out));
        }
    }

    private void proceed(Clocks now, Effects<HostEffect> out) {
        nextRoundMicros = now.steadyMicros() + ROUND_MICROS;
        dropUnneededPoints(out);
        if (points.stream().anyMatch(point -> point.isAwaited(now))) {
            return;
        }
        Optional<HostedPoint> next = standing().stream()
                .filter(point -> point.isOld(now) && !asked.contains(point.node()))
                .findFirst()
                .or(this::addPoint);
        if (next.isPresent()) {
            asked.add(next.get().node());
            next.get().establish(newCircuit.apply(next.get().node()), now, out);
        } else if (!standing().isEmpty()) {
            publisher.publish(standing().stream().map(HostedPoint::published).toList(), now, out);
        }
    }

    private List<HostedPoint> standing() {
        return points.stream().filter(HostedPoint::stands).toList();
    }

    private void dropUnneededPoints(Effects<HostEffect> out) {
        boolean complete = standing().size() >= POINTS;
        List<HostedPoint> unneeded = points.stream()
                .filter(point -> !point.stands() && (complete || !point.isEstablishing()))
                .toList();
        unneeded.forEach(point -> point.close(out));
        points.removeAll(unneeded);
    }

    private Optional<HostedPoint> addPoint() {
        if (standing().size() >= POINTS) {
            return Optional.empty();
        }
        List<NodeId> candidates = nodes.pointCandidates(random);
        candidates.removeAll(asked);
        points.forEach(point -> candidates.remove(point.node()));
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        NodeId node = candidates.get(random.nextInt(candidates.size()));
        points.add(new HostedPoint(node, nodes.size(), handshakeKeys, requests, introductions, this::proceed, random));
        return Optional.of(points.getLast());
    }

    void tellReachability(Effects<HostEffect> out) {

        HostEffect.Reachability present =
                new HostEffect.Reachability(id, standing().size(), publisher.directories());
        if (!present.equals(told)) {
            told = present;
            out.add(present);
        }
    }

    void close(Effects<HostEffect> out) {
        points.forEach(point -> point.close(out));
        publisher.close(out);
        introductions.close(out);
    }
}
