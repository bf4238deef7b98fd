package org.nonos.mesh.state.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * Keeps the offers that members of swarms send over their links, so that a fetch can find a swarm without reaching a holder. A
 * peer can offer only itself, and has room of its own. A node treats these frames alike whatever it fetches.
 */
public final class PeerOffers {

    /** This is the number of the frame MEMBER, whose payload is the sender's {@link SwarmOffer}. */
    public static final int MESSAGE = 2;

    public static final long REPEAT_MILLIS = 10_000;

    /** An offer that is not repeated within this time no longer shows that a crowd exists. */
    static final long FRESH_MILLIS = 15_000;

    static final int MAX_PEERS = 1_024;
    static final int MAX_OFFERS_PER_PEER = 8;
    private static final int FRAMES_PER_SECOND = 1;
    private static final int PENALTY_WEIGHT = 5;

    private final TimeOfDay time;
    private final RandomGenerator random;
    private final Map<NodeId, Peer> peers = new BoundedMap<>(MAX_PEERS);

    private record Peer(TokenBucket frames, Map<Bytes32, Heard> offers) {}

    private record Heard(SwarmOffer offer, long atMillis) {}

    public PeerOffers(TimeOfDay time, RandomGenerator random) {

        this.time = time;
        this.random = random;
    }

    /** Takes a frame of a linked peer. */
    public void frame(NodeId from, byte[] payload, Effects<StateEffect> out) {

        long nowMillis = time.steadyMillis();
        Peer peer = peers.computeIfAbsent(
                from,
                _ -> new Peer(
                        new TokenBucket(FRAMES_PER_SECOND, MAX_OFFERS_PER_PEER, nowMillis),
                        new BoundedMap<>(MAX_OFFERS_PER_PEER)));
        if (!peer.frames().take(nowMillis)) {
            out.add(new StateEffect.Refused("swarm-offers-too-often"));
            return;
        }
        SwarmOffer offer = SwarmOffer.decode(payload).asOptional().orElse(null);
        if (offer == null || !offer.member().equals(from)) {
            out.add(new StateEffect.Refused("bad-swarm-offer"));
            out.add(new StateEffect.Penalise(from, "state-bad-swarm-offer", PENALTY_WEIGHT));
        } else {
            peer.offers().put(offer.capsuleId(), new Heard(offer, nowMillis));
        }
    }

    /** Returns the fresh offers for a capsule, in random order. */
    public List<SwarmOffer> shuffled(Bytes32 capsuleId) {
        List<SwarmOffer> fresh = new ArrayList<>();
        for (Peer peer : peers.values()) {
            Heard heard = peer.offers().get(capsuleId);
            if (heard != null
                    && time.steadyMillis() - heard.atMillis() < FRESH_MILLIS
                    && heard.offer().isValidAt(time.nowMillis())) {
                fresh.add(heard.offer());
            }
        }
        Collections.shuffle(fresh, random);
        return fresh;
    }
}
