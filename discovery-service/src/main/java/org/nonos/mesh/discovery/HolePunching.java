package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * Links through two NATs: where discovery's own dial has failed, it asks a few peers to mediate. Dials of routing never lead
 * here, for a mediator would learn of a guard. A node consents only while it wants more links, since the other learns its
 * address.
 */
final class HolePunching {

    private static final int MEDIATORS = 3;
    private static final int MOST_AWAITED = 256;
    private static final long PATIENCE_MILLIS = 10_000;
    private static final int UNASKED_WEIGHT = 20;

    private record Awaited(NodeId mediator, NodeId other, long nonce) {}

    private final Contacts contacts;
    private final int targetLinks;
    private final RandomGenerator random;
    private final PublicLinks links = new PublicLinks();
    private final PunchMediator mediator = new PunchMediator(links);
    private final PunchBudget budget;
    private final Map<Awaited, Long> awaitedSinceMillis = new NewestMap<>(MOST_AWAITED);

    /** Of one mediator, so that none can push out what others were asked and have them blamed. */
    private final TokenBuckets<NodeId> consents = new TokenBuckets<>(0.1, 8, MOST_AWAITED);

    /** A missed peer is dialled every few seconds, and asking mediators each time would cost far more than those dials. */
    private final TokenBuckets<NodeId> requestsForMissed = new TokenBuckets<>(1.0 / 600, 6, MOST_AWAITED);

    private final SelfStatement self;
    private final CircuitPunching circuits;

    /** Nodes that this one has failed to dial, and whether a mediator has brought them together since. */
    private final Map<NodeId, Boolean> mediated = new NewestMap<>(MOST_AWAITED);

    HolePunching(SelfStatement self, Contacts contacts, int targetLinks, RandomGenerator random) {
        this.self = self;
        this.budget = new PunchBudget(contacts::isFormerPeer);
        this.circuits = new CircuitPunching(self, links, budget, this::isWanted, random);
        this.contacts = contacts;
        this.targetLinks = targetLinks;
        this.random = random;
    }

    /** Before {@link Contacts} hears of it. */
    void take(DiscoveryInput input, long nowMillis, Effects<DiscoveryEffect> out) {
        links.take(input, out);
        switch (input) {
            case DiscoveryInput.DialFailed it
            when contacts.isDialled(it.peer()) && (isOutOfReach(it.reason()) || isBehindRouter(it)) ->
                request(it.peer(), nowMillis, out);
            case DiscoveryInput.LinkUp it -> {
                if (contacts.endsOutage(it.peer())) {
                    budget.forgiveAll();
                }
                if (budget.isUnderWay(it.peer(), nowMillis)) {
                    contacts.punched(it.peer(), nowMillis);
                }
                budget.forgive(it.peer());
                mediated.remove(it.peer());
            }
            case DiscoveryInput.CircuitFrameIn it -> circuits.heard(it, nowMillis, out);
            case DiscoveryInput.Moved _ -> {
                budget.moved();
                mediated.clear();
            }
            default -> {
                // Messages come through the exchange.
            }
        }
    }

    /** At the private address of another home there may be any machine of this one. */
    private static boolean isOutOfReach(LinkEnd reason) {
        return reason.isUnreachable() || reason == LinkEnd.OWN_NODE || reason == LinkEnd.OTHER_NODE_ANSWERED;
    }

    /** Returns whether the node has named only addresses of its own network, and this one has a peer that could mediate. */
    private boolean isBehindRouter(DiscoveryInput.DialFailed failed) {
        KnownNode node = contacts.get(failed.peer());
        return failed.reason() == LinkEnd.NO_USABLE_ENDPOINT
                && !links.peers().isEmpty()
                && node != null
                && node.dialEndpoints().isEmpty();
    }

    /** Whoever introduced it is likeliest to have a link with it. */
    private void request(NodeId other, long nowMillis, Effects<DiscoveryEffect> out) {
        KnownNode known = contacts.get(other);
        if (known == null || (contacts.isSought(other, nowMillis) && !requestsForMissed.take(other, nowMillis))) {
            return;
        }
        if (Boolean.FALSE.equals(mediated.putIfAbsent(other, false))) {
            circuits.request(other, nowMillis, out);
        }
        if (portsVary() && !isOpen(self.endpoints())) {
            return;
        }
        List<NodeId> mediators = new ArrayList<>(links.peers());
        mediators.removeIf(peer -> !budget.allows(peer, other, nowMillis));
        Collections.shuffle(mediators, random);
        NodeId introducer = known.view().introducer();
        mediators.sort(Comparator.comparing(peer -> !peer.equals(introducer)));
        mediators.stream()
                .limit(MEDIATORS)
                .forEach(peer -> await(
                        peer, new PunchMessage.Step(PunchMessage.REQUEST, random.nextLong(), other), nowMillis, out));
    }

    private void await(NodeId from, PunchMessage.Step step, long nowMillis, Effects<DiscoveryEffect> out) {
        awaitedSinceMillis.put(new Awaited(from, step.other(), step.nonce()), nowMillis);
        out.add(new DiscoveryEffect.SendFrame(List.of(from), step));
    }

    void said(NodeId peer, PunchMessage message, long nowMillis, Effects<DiscoveryEffect> out) {
        if (links.with(peer).isEmpty()) {
            return;
        }
        switch (message) {
            case PunchMessage.SeenPort(int port) -> links.seen(peer, contacts.isInbound(peer) ? 0 : port);
            case PunchMessage.Step step
            when step.number() == PunchMessage.REQUEST -> mediator.requested(peer, step, nowMillis, out);
            case PunchMessage.Step step
            when step.number() == PunchMessage.CONSENT -> mediator.consented(peer, step, out);
            case PunchMessage.Step ask -> asked(peer, ask, nowMillis, out);
            case PunchMessage.Go go -> go(peer, go, nowMillis, out);
        }
    }

    /** An asker that can be dialled is dialled back. If that fails, this node asks for the punch in its turn. */
    private void asked(NodeId peer, PunchMessage.Step ask, long nowMillis, Effects<DiscoveryEffect> out) {
        if (!isWanted(ask.other()) || !budget.allows(peer, ask.other(), nowMillis) || !consents.take(peer, nowMillis)) {
            return;
        }
        KnownNode asker = contacts.get(ask.other());
        if (asker != null && isOpen(asker.facts().endpoints()) && !mediated.containsKey(asker.id)) {
            contacts.dialOnce(asker.id, nowMillis);
        } else {
            await(peer, new PunchMessage.Step(PunchMessage.CONSENT, ask.nonce(), ask.other()), nowMillis, out);
        }
    }

    private static boolean isOpen(List<Endpoint> endpoints) {
        return endpoints.stream().anyMatch(it -> Endpoint.isPublic(it.text()));
    }

    private boolean isWanted(NodeId other) {
        return contacts.linked().size() < targetLinks && !contacts.isLinked(other);
    }

    /** The node has signed something after it was absent, so its outage is over. */
    void returned(NodeId other) {
        budget.forgive(other);
    }

    void seenAt(NodeId by, String host) {
        links.seen(by, host);
    }

    private void go(NodeId peer, PunchMessage.Go go, long nowMillis, Effects<DiscoveryEffect> out) {
        Long sinceMillis = awaitedSinceMillis.remove(new Awaited(peer, go.other(), go.nonce()));
        if (sinceMillis == null || !Endpoint.isPublic(go.endpoint())) {
            out.add(new DiscoveryEffect.Refused("punch-unasked"));
            out.add(new DiscoveryEffect.Penalise(peer, "punch-unasked", UNASKED_WEIGHT));
        } else if (nowMillis - sinceMillis < PATIENCE_MILLIS && budget.allows(peer, go.other(), nowMillis)) {
            budget.spend(peer, go.other(), nowMillis);
            mediated.put(go.other(), true);
            // Two ends that try again at different paces meet sooner or later.
            out.add(new DiscoveryEffect.Punch(
                    go.other(), go.endpoint(), peer, go.waitMillis(), random.nextInt(20, 61)));
        }
    }

    boolean portsVary() {
        return links.portsVary();
    }
}
