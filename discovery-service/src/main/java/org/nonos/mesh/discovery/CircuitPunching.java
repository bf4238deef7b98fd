package org.nonos.mesh.discovery;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Arranges a punch over a circuit, for two nodes without a common peer. The asker names itself and its address, the other answers
 * with its own, the asker confirms, and the other gives the word to begin, waiting half the round trip that it has measured. After
 * libp2p's DCUtR. Addresses are the nodes' own word here, so all circuits together count as one mediator of the {@link PunchBudget}.
 */
final class CircuitPunching {
    private static final NodeId CIRCUITS = new NodeId(Bytes32.ZERO);
    private static final int MOST = 16;

    /**
     * @param heard is true once the other node has taken a turn
     * @param ownEndpoint is the address that this node named in its last turn
     */
    private record Conversation(NodeId other, boolean heard, String ownEndpoint, long spokeAtMillis) {}

    private final SelfStatement self;
    private final PublicLinks links;
    private final PunchBudget budget;
    private final Predicate<NodeId> wanted;
    private final RandomGenerator random;
    private final Map<Long, Conversation> conversations = new NewestMap<>(MOST);

    /** A circuit costs 30 kB, and most nodes that do not answer are gone. */
    private final TokenBucket requests = new TokenBucket(1.0 / 3_600, 6, 0);

    private long nextRequestMillis = Long.MIN_VALUE;

    CircuitPunching(
            SelfStatement self,
            PublicLinks links,
            PunchBudget budget,
            Predicate<NodeId> wanted,
            RandomGenerator random) {
        this.self = self;
        this.links = links;
        this.budget = budget;
        this.wanted = wanted;
        this.random = random;
    }

    void request(NodeId other, long nowMillis, Effects<DiscoveryEffect> out) {
        if (nowMillis >= nextRequestMillis && mayPunch(other, nowMillis) && requests.take(nowMillis)) {
            nextRequestMillis = nowMillis + 20_000;
            say(
                    random.nextLong(1, Long.MAX_VALUE),
                    Optional.of(other),
                    new Conversation(other, false, ownEndpoint(), nowMillis),
                    out);
        }
    }

    private boolean mayPunch(NodeId other, long nowMillis) {
        return !self.isSelf(other)
                && wanted.test(other)
                && links.usualSighting().isPresent()
                && budget.allows(CIRCUITS, other, nowMillis);
    }

    private String ownEndpoint() {
        return links.usualSighting().orElseThrow().endpoint();
    }

    /** Every turn names the sender and its current address, because a circuit can outlast a change of network. */
    private void say(long number, Optional<NodeId> to, Conversation conversation, Effects<DiscoveryEffect> out) {
        conversations.put(number, conversation);
        out.add(new DiscoveryEffect.SendOverCircuit(
                number,
                to,
                new PunchMessage.Go(0, Objects.requireNonNull(self.self()), 0, conversation.ownEndpoint())));
    }

    void heard(DiscoveryInput.CircuitFrameIn frame, long nowMillis, Effects<DiscoveryEffect> out) {
        long number = frame.conversation();
        boolean asker = number > 0;
        Conversation known = conversations.remove(number);
        if (!(ExchangeMessage.decode(frame.message(), frame.payload())
                        instanceof Decoded.Ok<ExchangeMessage>(PunchMessage.Go go))
                || !Endpoint.isPublic(go.endpoint())
                || (known == null ? asker : !known.other().equals(go.other()))
                || !mayPunch(go.other(), nowMillis)) {
            out.add(new DiscoveryEffect.Refused("punch-declined"));
        } else if (known == null || !known.heard()) {
            say(number, Optional.empty(), new Conversation(go.other(), true, ownEndpoint(), nowMillis), out);
        } else if (asker && !known.ownEndpoint().equals(ownEndpoint())) {
            // The other node dials the old address. A dial from one side alone would spoil the next try in the routers.
            out.add(new DiscoveryEffect.Refused("punch-declined"));
        } else {
            if (!asker) {
                say(
                        number,
                        Optional.empty(),
                        new Conversation(go.other(), true, ownEndpoint(), known.spokeAtMillis()),
                        out);
            }
            int waitMillis =
                    asker ? 0 : Math.clamp((nowMillis - known.spokeAtMillis()) / 2, 0, PunchMessage.MOST_WAIT_MILLIS);
            budget.spend(CIRCUITS, known.other(), nowMillis);
            NodeId seenBy = links.usualSighting().orElseThrow().by();
            out.add(new DiscoveryEffect.Punch(
                    known.other(), go.endpoint(), seenBy, waitMillis, random.nextInt(20, 61)));
        }
    }
}
