package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;

/**
 * Makes uptime observations of the comings and goings of links. A standing link gives a positive per probe span, all
 * links at one moment, so that they cost one write to the disk. A link
 * lost without a goodbye gives a negative, unless the peer is back within a grace, or more than half of all links went
 * with it: then the trouble is ours.
 */
final class UptimeProbes {

    static final String LOST = "link-lost";

    /** Links are bounded by the gateway; this bounds those that come and go within a grace. */
    private static final int MAX_LOSSES = 1_024;

    private final long probeMillis;
    private final long graceMillis;
    private final Map<NodeId, Long> linkedAtMillis = new TreeMap<>();
    private final Map<NodeId, Loss> losses = new TreeMap<>();

    /** Of the links with public addresses, the oldest first. */
    private final Map<NodeId, String> networks = new LinkedHashMap<>();

    private boolean countsNetworks;
    private long probeAtMillis = Long.MAX_VALUE;
    private long judgeAtMillis = Long.MAX_VALUE;

    UptimeProbes(long probeMillis, long graceMillis) {
        this.probeMillis = probeMillis;
        this.graceMillis = graceMillis;
    }

    /** @param stood how many links there were, the lost one included */
    private record Loss(long atMillis, int stood, boolean judged) {}

    void linkUp(NodeId peer, long nowMillis) {
        losses.remove(peer);
        linkedAtMillis.put(peer, nowMillis);
        probeAtMillis = Math.min(probeAtMillis, nowMillis + probeMillis);
    }

    void linkedFrom(NodeId peer, String address) {
        Endpoint.parse(address)
                .asOptional()
                .flatMap(Endpoint::publicNetwork)
                .ifPresent(network -> networks.put(peer, network));
    }

    /** In a mesh of many networks only the oldest link of each earns, so further identities there earn nothing. */
    void countNetworks(boolean many) {
        countsNetworks = many;
    }

    void linkDown(NodeId peer, boolean orderly, long nowMillis) {
        networks.remove(peer);
        int stood = linkedAtMillis.size();
        if (linkedAtMillis.remove(peer) != null && !orderly && losses.size() < MAX_LOSSES) {
            losses.put(peer, new Loss(nowMillis, stood, false));
            judgeAtMillis = Math.min(judgeAtMillis, nowMillis + graceMillis);
        }
    }

    /** This node went deaf, not its peers. */
    void forget() {
        linkedAtMillis.clear();
        losses.clear();
        networks.clear();
    }

    long nextMillis() {
        return Math.min(probeAtMillis, judgeAtMillis);
    }

    List<Observation> tick(long nowMillis) {
        List<Observation> seen = new ArrayList<>();
        if (nowMillis >= probeAtMillis) {
            probe(nowMillis, seen);
        }
        if (nowMillis >= judgeAtMillis) {
            judge(nowMillis, seen);
        }
        return seen;
    }

    /** One span at a time: a node that stood still itself has not watched its peers meanwhile. */
    private void probe(long nowMillis, List<Observation> seen) {
        Map<String, NodeId> oldest = new HashMap<>();
        networks.forEach((peer, network) -> oldest.putIfAbsent(network, peer));
        linkedAtMillis.forEach((peer, since) -> {
            boolean earns = !countsNetworks || peer.equals(oldest.getOrDefault(networks.get(peer), peer));
            if (earns && nowMillis - since >= probeMillis) {
                seen.add(new Observation(peer, EvidenceClass.UPTIME, 1, 0, ""));
            }
        });
        probeAtMillis = linkedAtMillis.isEmpty() ? Long.MAX_VALUE : nowMillis + probeMillis;
    }

    private void judge(long nowMillis, List<Observation> seen) {
        losses.replaceAll((peer, loss) -> {
            if (loss.judged || nowMillis - loss.atMillis < graceMillis) {
                return loss;
            }
            if (!isOurs(loss)) {
                seen.add(new Observation(peer, EvidenceClass.UPTIME, 0, 1, LOST));
            }
            return new Loss(loss.atMillis, loss.stood, true);
        });
        // Links lost a little later are judged together with these.
        losses.values().removeIf(loss -> nowMillis - loss.atMillis >= 2 * graceMillis);
        judgeAtMillis = losses.values().stream()
                .mapToLong(loss -> loss.atMillis + (loss.judged ? 2 : 1) * graceMillis)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean isOurs(Loss loss) {
        List<Loss> together = losses.values().stream()
                .filter(other -> Math.abs(other.atMillis - loss.atMillis) <= graceMillis)
                .toList();
        int stood = together.stream().mapToInt(Loss::stood).max().orElse(0);
        return together.size() * 2 > stood;
    }
}
