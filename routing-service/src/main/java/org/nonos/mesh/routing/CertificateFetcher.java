package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.CertificateMessage.Held;
import org.nonos.mesh.routing.CertificateMessage.Request;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.RelayPins;

/**
 * Asks peers for the certificate of every node that can be a hop. Neither the order nor the time of a request depends on a circuit, so
 * the requests tell nothing about this node's paths.
 */
final class CertificateFetcher {

    /** That is 45 kB a second, so a newcomer has the certificates of 1,000 nodes within two minutes. */
    static final int PER_SECOND = 8;

    static final int BURST = 256;
    private static final int MAX_REQUESTS = 4;
    private static final int MAX_EARLY_OFFERS = 256;
    private static final long ANSWER_MILLIS = 20_000;
    /** The certificate of a new period is normally offered before this has passed, and the old one still serves. */
    private static final long RENEWAL_MILLIS = 600_000;

    private final Nodes nodes;
    private final RelayPins pins;
    private final Set<NodeId> peers;
    private final int limit;
    private final RandomGenerator random;
    private final CertificateQueue queue = new CertificateQueue();
    private final Map<NodeId, Asked> asked = new TreeMap<>();
    /** An offer often arrives before the record of its node. This map says which peer to ask once the record is there. */
    private final Map<NodeId, NodeId> earlyOffers = new NewestMap<>(MAX_EARLY_OFFERS);

    private final TokenBucket pace = new TokenBucket(PER_SECOND, BURST, 0);
    private long pausedUntilMillis = Long.MIN_VALUE;

    private record Asked(List<NodeId> nodes, long untilMillis) {}

    /**
     * @param peers are those that take part; a peer that does not answer is removed from them
     * @param limit is the largest number of nodes that wait for their certificates
     */
    CertificateFetcher(Nodes nodes, RelayPins pins, Set<NodeId> peers, int limit, RandomGenerator random) {
        this.nodes = nodes;
        this.pins = pins;
        this.peers = peers;
        this.limit = limit;
        this.random = random;
    }

    void heardOf(NodeId node, Clocks clocks) {
        long held = pins.heldPeriod(node, clocks.wallMillis());
        if (held < RelayPins.periodOf(node, clocks.wallMillis()) && isWanted(node) && queue.size() < limit) {
            queue.add(node, clocks.steadyMillis() + (held == 0 ? 0 : RENEWAL_MILLIS));
            Optional.ofNullable(earlyOffers.remove(node))
                    .ifPresent(peer -> queue.offered(node, peer, clocks.steadyMillis()));
        }
    }

    /** A guest's id is never told to another node. */
    private boolean isWanted(NodeId node) {
        return !node.equals(nodes.own().id())
                && nodes.hop(node).filter(it -> !it.isGuest()).isPresent()
                && pins.hasRoomFor(node);
    }

    /** Drops the nodes that have gone, and adds those that have begun a new period. */
    void sweep(Clocks clocks) {
        queue.nodes().stream().filter(node -> !isWanted(node)).forEach(queue::remove);
        Stream.concat(nodes.all().stream().map(Relay::id), nodes.doors().owners())
                .forEach(node -> heardOf(node, clocks));
    }

    void offered(NodeId peer, Held offer, Clocks clocks) {
        NodeId node = offer.node();
        if (offer.period() <= pins.heldPeriod(node, clocks.wallMillis())
                || offer.period() > RelayPins.periodOf(node, clocks.wallMillis()) + 1) {
            return;
        }
        if (!isWanted(node)) {
            earlyOffers.putIfAbsent(node, peer);
        } else if (queue.size() < limit) {
            queue.offered(node, peer, clocks.steadyMillis());
        }
    }

    /** Returns the certificates of a peer's answer that were asked for, verify, and are news. */
    List<OnionKeyCertificate> answered(NodeId peer, List<byte[]> answer, Clocks clocks, Effects<RoutingEffect> out) {
        Asked request = asked.remove(peer);
        if (request == null) {
            return List.of();
        }
        Set<NodeId> missing = new HashSet<>(request.nodes());
        List<OnionKeyCertificate> news = new ArrayList<>();
        for (byte[] encoded : answer) {
            switch (OnionKeyCertificate.decode(encoded).then(it -> judged(it, missing, clocks.wallMillis()))) {
                case Decoded.Ok<OnionKeyCertificate>(OnionKeyCertificate certificate) -> {
                    missing.remove(certificate.node());
                    queue.postpone(certificate.node(), clocks.steadyMillis());
                    news.add(certificate);
                }
                case Decoded.Refused<OnionKeyCertificate>(String code, String _) ->
                    out.add(new RoutingEffect.Refused(code));
            }
        }
        missing.forEach(node -> queue.missed(node, peer, clocks.steadyMillis()));
        return List.copyOf(news);
    }

    private Decoded<OnionKeyCertificate> judged(OnionKeyCertificate certificate, Set<NodeId> missing, long nowMillis) {
        Optional<String> refusal = missing.contains(certificate.node())
                ? pins.refusal(certificate, nowMillis)
                : Optional.of("certificate-unasked");
        return refusal.isPresent() ? Decoded.refused(refusal.get(), "no news") : Decoded.ok(certificate);
    }

    void pinned(NodeId node) {
        queue.remove(node);
    }

    /** The peer's link has ended, or it has not answered in time. */
    void lost(NodeId peer, long steadyMillis) {
        peers.remove(peer);
        Asked request = asked.remove(peer);
        if (request != null) {
            request.nodes().forEach(node -> queue.missed(node, peer, steadyMillis));
        }
    }

    void ask(Clocks clocks, Effects<RoutingEffect> out) {
        long steadyMillis = clocks.steadyMillis();
        asked.entrySet().stream()
                .filter(it -> steadyMillis >= it.getValue().untilMillis())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(peer -> lost(peer, steadyMillis));
        if (steadyMillis < nextRequestMillis()) {
            return;
        }
        List<NodeId> idle = new ArrayList<>(peers);
        idle.removeAll(asked.keySet());
        Collections.shuffle(idle, random);
        for (NodeId peer : idle) {
            if (steadyMillis >= nextRequestMillis()) {
                ask(peer, clocks, out);
            }
        }
    }

    private void ask(NodeId peer, Clocks clocks, Effects<RoutingEffect> out) {
        long steadyMillis = clocks.steadyMillis();
        List<NodeId> wanted = new ArrayList<>();
        for (NodeId node : queue.take(peer, peers, Request.MAX_NODES, steadyMillis)) {
            if (isWanted(node)) {
                wanted.add(node);
            } else {
                queue.remove(node);
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        asked.put(peer, new Asked(wanted, steadyMillis + ANSWER_MILLIS));
        pausedUntilMillis = steadyMillis + pace.takeInDebt(wanted.size(), steadyMillis);
        List<Held> held = wanted.stream()
                .map(node -> new Held(node, pins.heldPeriod(node, clocks.wallMillis())))
                .toList();
        out.add(new RoutingEffect.SendCertificates(List.of(peer), new Request(held)));
    }

    private long nextRequestMillis() {
        return asked.size() >= Math.min(MAX_REQUESTS, peers.size())
                ? Long.MAX_VALUE
                : Math.max(pausedUntilMillis, queue.dueAtMillis());
    }

    /** Returns when {@link #ask} has something to do, on the steady clock. */
    long dueAtMillis() {
        long dueAtMillis = nextRequestMillis();
        for (Asked request : asked.values()) {
            dueAtMillis = Math.min(dueAtMillis, request.untilMillis());
        }
        return dueAtMillis;
    }
}
