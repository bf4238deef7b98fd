package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.VerifiedNodes;

/**
 * The nodes that are known, at most so many, and at most so many through one introducer. A full table makes room by
 * dropping the longest unheard of the introducer that fills it most; linked nodes stay, and verified nodes, those known
 * longest, and those that once were linked go last.
 * A newcomer of an introducer at its cap takes the place of that introducer's longest unheard.
 */
final class RecordTable {

    /** From so many nodes on, this one among them, telling everybody of every change costs more than it is worth. */
    static final int LARGE_MESH_NODES = 24;

    /** A large mesh is small again below this, so that one node that comes and goes does not switch all others. */
    static final int SMALL_AGAIN_NODES = 20;

    private final DiscoveryLimits limits;
    private final Map<NodeId, KnownNode> nodes = new LinkedHashMap<>();
    /** The same nodes, in the order that the last draw has left. */
    private final List<KnownNode> urn = new ArrayList<>();

    private final Map<String, Integer> byBucket = new HashMap<>();
    private final Set<NodeId> guests = new HashSet<>();
    private final Settling settling = new Settling();
    private int heardByBeacon;
    private boolean large;
    private VerifiedNodes verified = VerifiedNodes.NONE;

    RecordTable(DiscoveryLimits limits) {
        this.limits = limits;
    }

    /** Returns whether the mesh is small, and a node or a link has lately come or gone. */
    boolean isSettling(long steadyMillis) {
        return !isLargeMesh() && settling.goesOn(nodes.values(), steadyMillis);
    }

    @Nullable
    KnownNode get(NodeId id) {
        return nodes.get(id);
    }

    Collection<KnownNode> all() {
        return nodes.values();
    }

    VerifiedNodes verified() {
        return verified;
    }

    void verified(VerifiedNodes now) {
        verified = now;
    }

    /** Whether a new node of this introducer would evict another. */
    boolean isFull(String bucket) {
        return isFull() || byBucket.getOrDefault(bucket, 0) >= limits.maxRecordsPerIntroducer();
    }

    /** All in random order; only those that are read are drawn. One such stream at a time. */
    Stream<KnownNode> shuffled(RandomGenerator random) {
        return IntStream.range(0, urn.size()).mapToObj(drawn -> {
            Collections.swap(urn, drawn, random.nextInt(drawn, urn.size()));
            return urn.get(drawn);
        });
    }

    int size() {
        return nodes.size();
    }

    /** The mesh is larger than the table, so a node that is not in it is no news. */
    boolean isFull() {
        return nodes.size() >= limits.maxRecords();
    }

    boolean isLargeMesh() {
        return large;
    }

    /** A node of the table was heard by beacon for the first time. */
    void firstBeacon() {
        heardByBeacon++;
    }

    /** Nodes of the table that were heard by beacon: how crowded the local network is. */
    int heardByBeacon() {
        return heardByBeacon;
    }

    /** Puts a new node in; answers who had to go for it, or the node itself when there is no room for it. */
    Optional<KnownNode> insert(KnownNode node) {
        Optional<KnownNode> victim = Optional.empty();
        if (byBucket.getOrDefault(node.bucket, 0) >= limits.maxRecordsPerIntroducer()) {
            victim = leastWorth(node.bucket);
        } else if (nodes.size() >= limits.maxRecords()) {
            victim = leastWorth(fullestBucket());
            if (victim.isEmpty()) {
                victim = leastWorth(null);
            }
        } else {
            add(node);
            return victim;
        }
        if (victim.isEmpty()) {
            return Optional.of(node);
        }
        remove(victim.get().id);
        add(node);
        return victim;
    }

    private void add(KnownNode node) {
        nodes.put(node.id, node);
        urn.add(node);
        if (node.isGuest()) {
            guests.add(node.id);
        }
        large |= nodes.size() - guests.size() + 1 >= LARGE_MESH_NODES;
        byBucket.merge(node.bucket, 1, Integer::sum);
    }

    void remove(NodeId id) {
        KnownNode gone = nodes.remove(id);
        if (gone != null) {
            urn.remove(gone);
            guests.remove(id);
            large &= nodes.size() - guests.size() + 1 >= SMALL_AGAIN_NODES;
            heardByBeacon -= gone.heardByBeacon() ? 1 : 0;
            byBucket.computeIfPresent(gone.bucket, (bucket, count) -> count == 1 ? null : count - 1);
        }
    }

    List<KnownNode> removeExpired(long nowMillis) {
        List<KnownNode> expired = new ArrayList<>();
        for (KnownNode node : nodes.values()) {
            if (node.expired(nowMillis)) {
                expired.add(node);
            }
        }
        expired.forEach(node -> remove(node.id));
        return expired;
    }

    private String fullestBucket() {
        String fullest = "";
        int most = 0;
        for (Map.Entry<String, Integer> entry : byBucket.entrySet()) {
            int count = entry.getValue();
            if (count > most || count == most && entry.getKey().compareTo(fullest) < 0) {
                most = count;
                fullest = entry.getKey();
            }
        }
        return fullest;
    }

    private Optional<KnownNode> leastWorth(@Nullable String bucket) {
        List<KnownNode> candidates = nodes.values().stream()
                .filter(node -> !node.isLinked() && (bucket == null || node.bucket.equals(bucket)))
                .toList();
        // Honest peers pass a flood on, so in an open mesh the introducer says little and the older half stays.
        int senior = verified.isEmpty() ? 0 : candidates.size() / 2;
        Comparator<KnownNode> worth =
                Comparator.comparing(KnownNode::wasEverLinked).thenComparingLong(KnownNode::heardAtMillis);
        return candidates.stream()
                .skip(senior)
                .filter(node -> !verified.contains(node.id))
                .min(worth)
                .or(() -> candidates.stream()
                        .min(Comparator.comparing((KnownNode node) -> verified.contains(node.id))
                                .thenComparing(worth)));
    }
}
