package org.nonos.mesh.state.swarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.message.SwarmOffer;

/** Keeps the verified offers that this node passes on as referrals for one capsule. */
final class MemberTable {

    static final int MAX_MEMBERS = 64;

    private final LinkedHashMap<NodeId, SwarmOffer> offers = new LinkedHashMap<>();
    private final Function<Collection<NodeId>, List<NodeId>> established;
    private final RandomGenerator random;

    /** @param established selects the nodes whose identities cost something, with one verified node of each network */
    MemberTable(Function<Collection<NodeId>, List<NodeId>> established, RandomGenerator random) {
        this.established = established;
        this.random = random;
    }

    /** A full table evicts its oldest offer, but half of the room is reserved for established nodes. */
    void add(SwarmOffer offer) {
        offers.putLast(offer.member(), offer);
        if (offers.size() > MAX_MEMBERS) {
            List<NodeId> reserved = established.apply(offers.sequencedKeySet().reversed()).stream()
                    .limit(MAX_MEMBERS / 2)
                    .toList();
            offers.remove(offers.keySet().stream()
                    .filter(member -> !reserved.contains(member))
                    .findFirst()
                    .orElseThrow());
        }
    }

    /** Returns all offers that are still valid, in random order. */
    List<SwarmOffer> shuffled(long wallMillis) {
        offers.values().removeIf(offer -> !offer.isValidAt(wallMillis));
        List<SwarmOffer> all = new ArrayList<>(offers.values());
        Collections.shuffle(all, random);
        return all;
    }
}
