package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.CertificateMessage.Answer;
import org.nonos.mesh.routing.CertificateMessage.Held;
import org.nonos.mesh.routing.CertificateMessage.Offer;
import org.nonos.mesh.routing.CertificateMessage.Request;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.RelayPins;

/**
 * Spreads the certificates of onion keys over links: greets peers, answers their requests, pins what {@link CertificateFetcher} brings,
 * and offers it to the other peers. A node takes part once it has a certificate of its own, so a guest never does.
 */
final class CertificateExchange {

    private static final Request GREETING = new Request(List.of());
    private static final long SWEEP_MILLIS = 600_000;
    /** While many nodes join, one offer in this time names them all. */
    private static final long OFFER_MILLIS = 5_000;

    private static final int OFFER_BURST = 16;
    /** All peers together get as much as this many newcomers ask for. */
    private static final int NEWCOMERS = 4;

    private static final int MAX_ASKING = 1_024;

    private final Nodes nodes;
    private final RelayPins pins;
    private final CertificateFetcher fetcher;
    /** Holds the linked peers that have sent one of these messages. */
    private final Set<NodeId> peers = new TreeSet<>();
    /** Holds the period of each certificate that has not been offered yet. */
    private final Map<NodeId, Long> news = new LinkedHashMap<>();

    private final TokenBucket offers = new TokenBucket(1_000.0 / OFFER_MILLIS, OFFER_BURST, 0);
    private final TokenBuckets<NodeId> servedToPeer =
            new TokenBuckets<>(CertificateFetcher.PER_SECOND, CertificateFetcher.BURST, MAX_ASKING);
    private final TokenBucket served =
            new TokenBucket(NEWCOMERS * CertificateFetcher.PER_SECOND, NEWCOMERS * CertificateFetcher.BURST, 0);
    private @Nullable OnionKeyCertificate own;
    private long nextOfferMillis = Long.MIN_VALUE;
    /** Sweeps follow the time of day, so that a clock that is set brings one at once. */
    private long sweptAtMillis = -SWEEP_MILLIS;

    CertificateExchange(Nodes nodes, RelayPins pins, RoutingLimits limits, RandomGenerator random) {
        this.nodes = nodes;
        this.pins = pins;
        this.fetcher = new CertificateFetcher(nodes, pins, peers, 2 * limits.maxNodes(), random);
    }

    void ownCertificate(byte[] encoded, Effects<RoutingEffect> out) {
        OnionKeyCertificate.decode(encoded).asOptional().ifPresent(certificate -> {
            boolean first = own == null;
            own = certificate;
            news.put(certificate.node(), certificate.keys().period());
            if (first) {
                nodes.linked().forEach(peer -> linkUp(peer.id(), out));
            }
        });
    }

    void linkUp(NodeId peer, Effects<RoutingEffect> out) {
        if (own != null) {
            send(peer, GREETING, out);
        }
    }

    void linkDown(NodeId peer, Clocks clocks) {
        fetcher.lost(peer, clocks.steadyMillis());
    }

    /** A record, a roll entry or a door list of that node has arrived. */
    void heardOf(NodeId node, Clocks clocks) {
        fetcher.heardOf(node, clocks);
    }

    void frame(RoutingInput.FrameIn frame, Clocks clocks, Effects<RoutingEffect> out) {
        NodeId peer = frame.peer();
        if (own == null || nodes.find(peer).filter(Relay::linked).isEmpty()) {
            return;
        }
        switch (CertificateMessage.decode(frame.message(), frame.payload())) {
            case Decoded.Refused<CertificateMessage>(String code, String _) -> out.add(new RoutingEffect.Refused(code));
            case Decoded.Ok<CertificateMessage>(CertificateMessage message) -> {
                // A peer that has ignored this node's greeting, or whose routing has restarted, greets later.
                if (peers.add(peer) || message.equals(GREETING)) {
                    send(peer, ownOffer(), out);
                }
                take(peer, message, clocks, out);
                fetcher.ask(clocks, out);
            }
        }
    }

    private void take(NodeId peer, CertificateMessage message, Clocks clocks, Effects<RoutingEffect> out) {
        switch (message) {
            case Offer(List<Held> held) -> held.forEach(offer -> fetcher.offered(peer, offer, clocks));
            case Request(List<Held> held) -> {
                if (!held.isEmpty()) {
                    send(peer, answer(peer, held, clocks), out);
                }
            }
            case Answer(List<byte[]> answer) -> {
                List<OnionKeyCertificate> arrived = fetcher.answered(peer, answer, clocks, out);
                List<OnionKeyCertificate> first =
                        arrived.stream().filter(it -> !pins.isPinned(it.node())).toList();
                pin(arrived.stream().filter(it -> pins.isPinned(it.node())).toList(), clocks, out);
                if (!first.isEmpty()) {
                    out.add(new RoutingEffect.CompareWithLinkPins(first));
                }
            }
        }
    }

    /** A newcomer's peers are at first the only nodes that can get its certificate. */
    private Offer ownOffer() {
        return new Offer(Optional.ofNullable(own).stream()
                .map(it -> new Held(it.node(), it.keys().period()))
                .toList());
    }

    private Answer answer(NodeId peer, List<Held> request, Clocks clocks) {
        List<byte[]> certificates = new ArrayList<>();
        for (Held theirs : request) {
            Optional<OnionKeyCertificate> ours =
                    Optional.ofNullable(own).filter(it -> it.node().equals(theirs.node()));
            long period = ours.map(it -> it.keys().period())
                    .orElseGet(() -> pins.heldPeriod(theirs.node(), clocks.wallMillis()));
            if (period > theirs.period()
                    && servedToPeer.take(peer, clocks.steadyMillis())
                    && served.take(clocks.steadyMillis())) {
                ours.map(OnionKeyCertificate::encode)
                        .or(() -> pins.certificateOf(theirs.node()))
                        .ifPresent(certificates::add);
            }
        }
        return new Answer(certificates);
    }

    /** Takes verified certificates whose keys contradict no pin of a link or an invitation. */
    void pin(List<OnionKeyCertificate> certificates, Clocks clocks, Effects<RoutingEffect> out) {
        List<Write> writes = new ArrayList<>();
        for (OnionKeyCertificate certificate : certificates) {
            // Another certificate may have been pinned while the gateway was asked.
            if (pins.refusal(certificate, clocks.wallMillis()).isEmpty()) {
                writes.addAll(pins.add(certificate));
                fetcher.pinned(certificate.node());
                news.put(certificate.node(), certificate.keys().period());
            }
        }
        persist(writes, out);
    }

    void unpin(NodeId node, Clocks clocks, Effects<RoutingEffect> out) {
        persist(pins.remove(node), out);
        fetcher.heardOf(node, clocks);
    }

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        if (sweepInMillis(clocks) == 0) {
            sweptAtMillis = clocks.wallMillis();
            persist(pins.sweep(clocks), out);
            fetcher.sweep(clocks);
        }
        if (!news.isEmpty() && clocks.steadyMillis() >= nextOfferMillis) {
            offer(clocks.steadyMillis(), out);
        }
        fetcher.ask(clocks, out);
    }

    private void offer(long steadyMillis, Effects<RoutingEffect> out) {
        if (!peers.isEmpty()) {
            nextOfferMillis = steadyMillis + offers.takeInDebt(1, steadyMillis);
            news.entrySet().stream()
                    .map(it -> new Held(it.getKey(), it.getValue()))
                    .gather(Gatherers.windowFixed(Offer.MAX_NODES))
                    .forEach(held -> out.add(new RoutingEffect.SendCertificates(List.copyOf(peers), new Offer(held))));
        }
        news.clear();
    }

    private long sweepInMillis(Clocks clocks) {
        return Math.max(0, SWEEP_MILLIS - Math.abs(clocks.wallMillis() - sweptAtMillis));
    }

    /** Returns for how long {@link #tick} has nothing to do. */
    long idleMillis(Clocks clocks) {
        long steadyMillis = clocks.steadyMillis();
        long dueAtMillis = Math.min(fetcher.dueAtMillis(), news.isEmpty() ? Long.MAX_VALUE : nextOfferMillis);
        return Math.clamp(dueAtMillis, steadyMillis, steadyMillis + sweepInMillis(clocks)) - steadyMillis;
    }

    private static void send(NodeId peer, CertificateMessage message, Effects<RoutingEffect> out) {
        out.add(new RoutingEffect.SendCertificates(List.of(peer), message));
    }

    private static void persist(List<Write> writes, Effects<RoutingEffect> out) {
        if (!writes.isEmpty()) {
            out.add(new RoutingEffect.Persist(writes));
        }
    }
}
