package org.nonos.mesh.protocol.topology;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The nodes that keep records for others, as one node sees them. A storer keeps the records whose keys share the first
 * {@code radius} bits with its place; at radius 0 every node keeps everything. Immutable.
 */
public final class Storers {

    public static final int MOST_RADIUS = 24;

    /** In a small mesh, and until the roll has been read. */
    public static final Storers NONE = new Storers(0, List.of());

    /**
     * One of them.
     *
     * @param place the first 64 bits of it
     * @param network the same text for storers of one network
     */
    public record Storer(NodeId node, long place, String network) {}

    private final int radius;
    private final VerifiedNodes verified;
    private final EstablishedNodes established;
    private final List<NodeId> substitutes;
    private final Map<NodeId, Storer> byNode = new LinkedHashMap<>();

    /** @param radius 0 to {@link #MOST_RADIUS} */
    public Storers(int radius, List<Storer> all) {
        this(radius, all, false);
    }

    /** @param verified whether the address of each has proved its key */
    public Storers(int radius, List<Storer> all, boolean verified) {
        this(radius, all, verified, EstablishedNodes.NONE, List.of());
    }

    private Storers(
            int radius, List<Storer> all, boolean verified, EstablishedNodes established, List<NodeId> substitutes) {
        if (radius < 0 || radius > MOST_RADIUS) {
            throw new IllegalArgumentException("radius " + radius);
        }
        this.radius = radius;
        this.established = established;
        this.substitutes = List.copyOf(substitutes);
        all.forEach(storer -> byNode.put(storer.node(), storer));
        this.verified = verified
                ? new VerifiedNodes(byNode.values().stream().collect(Collectors.toMap(Storer::node, Storer::network)))
                : VerifiedNodes.NONE;
    }

    /** All of the storers, or none. */
    public VerifiedNodes verified() {
        return verified;
    }

    /** They need not be storers; routing tells the other layers of both together. */
    public EstablishedNodes established() {
        return established;
    }

    public Storers with(EstablishedNodes next) {
        return new Storers(radius, List.copyOf(all()), !verified.isEmpty(), next, substitutes);
    }

    /** Where the roll is too short to give storers: those on it, which sleep least and so have heard most offers. */
    public List<NodeId> substitutes() {
        return substitutes;
    }

    public Storers withSubstitutes(List<NodeId> next) {
        return new Storers(radius, List.copyOf(all()), !verified.isEmpty(), established, next);
    }

    public int radius() {
        return radius;
    }

    public Collection<Storer> all() {
        return Collections.unmodifiableCollection(byNode.values());
    }

    public Optional<Storer> find(NodeId node) {
        return Optional.ofNullable(byNode.get(node));
    }

    public boolean keeps(NodeId node, Bytes32 key) {
        return radius == 0 || isNear(node, key.start());
    }

    /** Whether the two keep the same, so that their roots can be compared. */
    public boolean areNeighbours(NodeId one, NodeId other) {
        Storer storer = byNode.get(other);
        return radius == 0 || storer != null && isNear(one, storer.place());
    }

    private boolean isNear(NodeId node, long place) {
        Storer storer = byNode.get(node);
        return storer != null && sharedBits(storer, place) >= radius;
    }

    private static int sharedBits(Storer storer, long place) {
        return Long.numberOfLeadingZeros(storer.place() ^ place);
    }

    /**
     * Storers of a key, in the order in which to turn to them. A network comes a second time only after all others. Those
     * that share one bit more than the radius come first: they keep the key even if their radius has just risen.
     */
    public List<NodeId> draw(Bytes32 key, Set<NodeId> without, int most, RandomGenerator random) {
        long place = key.start();
        List<Storer> near = new ArrayList<>(byNode.values());
        near.removeIf(storer -> sharedBits(storer, place) < radius || without.contains(storer.node()));
        Collections.shuffle(near, random);
        if (!verified.isEmpty()) {
            // A network with many storers would come early in a shuffle of nodes.
            Set<NodeId> open = near.stream().map(Storer::node).collect(Collectors.toSet());
            near.addAll(
                    0,
                    verified.drawOnePerNetwork(open::contains, random).stream()
                            .flatMap(node -> find(node).stream())
                            .toList());
        }
        near.sort(Comparator.comparing(storer -> sharedBits(storer, place) == radius));
        Map<String, Storer> byNetwork = new LinkedHashMap<>();
        near.forEach(storer -> byNetwork.putIfAbsent(storer.network(), storer));
        return Stream.concat(byNetwork.values().stream(), near.stream())
                .map(Storer::node)
                .distinct()
                .limit(most)
                .toList();
    }
}
