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
    private final PunchBudget budget = new PunchBudget();
    private final Map<Awaited, Long> awaitedSinceMillis = new NewestMap<>(MOST_AWAITED);

    /** Of one mediator, so that none can push out what others were asked and have them blamed. */
    private final TokenBuckets<NodeId> consents = new TokenBuckets<>(0.1, 4, MOST_AWAITED);

    HolePunching(Contacts contacts, int targetLinks, RandomGenerator random) {
        this.contacts = contacts;
        this.targetLinks = targetLinks;
        this.random = random;
    }

    /** Before {@link Contacts} hears of it. */
    void take(DiscoveryInput input, long nowMillis, Effects<DiscoveryEffect> out) {
        links.take(input, out);
        switch (input) {
            case DiscoveryInput.DialFailed it
            when contacts.isDialled(it.peer()) && isOutOfReach(it.reason()) -> request(it.peer(), nowMillis, out);
            case DiscoveryInput.LinkUp it -> budget.linked(it.peer());
            case DiscoveryInput.Moved _ -> budget.moved();
            default -> {
                // Messages come through the exchange.
            }
        }
    }

    /** At the private address of another home there may be any machine of this one. */
    private static boolean isOutOfReach(LinkEnd reason) {
        return reason == LinkEnd.UNREACHABLE || reason == LinkEnd.OWN_NODE || reason == LinkEnd.OTHER_NODE_ANSWERED;
    }

    /** Whoever introduced it is likeliest to have a link with it. */
    private void request(NodeId other, long nowMillis, Effects<DiscoveryEffect> out) {
        KnownNode known = contacts.get(other);
        if (known == null || portsVary()) {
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
            case PunchMessage.Step ask -> {
                if (contacts.linked().size() < targetLinks
                        && !contacts.isLinked(ask.other())
                        && budget.allows(peer, ask.other(), nowMillis)
                        && consents.take(peer, nowMillis)) {
                    await(peer, new PunchMessage.Step(PunchMessage.CONSENT, ask.nonce(), ask.other()), nowMillis, out);
                }
            }
            case PunchMessage.Go go -> go(peer, go, nowMillis, out);
        }
    }

    private void go(NodeId peer, PunchMessage.Go go, long nowMillis, Effects<DiscoveryEffect> out) {
        Long sinceMillis = awaitedSinceMillis.remove(new Awaited(peer, go.other(), go.nonce()));
        if (sinceMillis == null || !Endpoint.isPublic(go.endpoint())) {
            out.add(new DiscoveryEffect.Refused("punch-unasked"));
            out.add(new DiscoveryEffect.Penalise(peer, "punch-unasked", UNASKED_WEIGHT));
        } else if (nowMillis - sinceMillis < PATIENCE_MILLIS && budget.allows(peer, go.other(), nowMillis)) {
            budget.spend(peer, go.other(), nowMillis);
            // Two ends that try again at different paces meet sooner or later.
            out.add(new DiscoveryEffect.Punch(go.other(), go.endpoint(), go.waitMillis(), random.nextInt(20, 61)));
        }
    }

    boolean portsVary() {
        return links.portsVary();
    }
}
