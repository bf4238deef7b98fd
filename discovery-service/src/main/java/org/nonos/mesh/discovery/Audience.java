package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Which linked peers to tell. A peer's claim grows with the time for which nothing was exchanged with it, so a link that
 * stands for one circuit hardly has any. It is greater for a peer that no beacon connects with this node, and the peers
 * of one network share it. One entry for each link.
 */
final class Audience {

    private static final double FAR_WEIGHT = 4;

    private final RecordTable table;
    private final RandomGenerator random;
    private final Map<NodeId, Member> members = new LinkedHashMap<>();
    private final Map<String, Integer> perNetwork = new HashMap<>();

    private record Member(String network, long silentSinceMillis) {}

    private record Claim(NodeId peer, double weight) {}

    Audience(RecordTable table, RandomGenerator random) {
        this.table = table;
        this.random = random;
    }

    void joined(NodeId peer, String host, long nowMillis) {
        left(peer);
        String network = SourceAddress.network(host);
        members.put(peer, new Member(network, nowMillis));
        perNetwork.merge(network, 1, Integer::sum);
    }

    void left(NodeId peer) {
        Member gone = members.remove(peer);
        if (gone != null) {
            perNetwork.computeIfPresent(gone.network(), (_, count) -> count == 1 ? null : count - 1);
        }
    }

    void clear() {
        members.clear();
        perNetwork.clear();
    }

    /** The peer has compared tables with this node, or was told something. */
    void exchanged(NodeId peer, long nowMillis) {
        members.computeIfPresent(peer, (_, member) -> new Member(member.network(), nowMillis));
    }

    /** Up to so many, which count as told from now on. */
    List<NodeId> choose(int count, List<NodeId> without, long nowMillis) {
        List<Claim> claims = new ArrayList<>(members.size());
        members.forEach((peer, member) -> {
            if (!without.contains(peer)) {
                claims.add(new Claim(peer, weight(peer, member, nowMillis)));
            }
        });
        claims.sort(Comparator.comparingDouble(Claim::weight).reversed());
        List<NodeId> chosen = claims.stream().limit(count).map(Claim::peer).toList();
        chosen.forEach(peer -> exchanged(peer, nowMillis));
        return chosen;
    }

    private double weight(NodeId peer, Member member, long nowMillis) {
        KnownNode node = table.get(peer);
        double distance = node != null && node.heardByBeacon() ? 1 : FAR_WEIGHT;
        long silenceMillis = 1 + nowMillis - member.silentSinceMillis();
        return silenceMillis * distance * random.nextDouble(0.5, 1) / perNetwork.getOrDefault(member.network(), 1);
    }
}
