package org.nonos.mesh.routing.path;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;

/**
 * The hops of a circuit, first hop first; the last is the destination. A full path has three; four, where the guard has
 * no neighbour in common with the destination, or where that is behind a door; five, where neither it nor a neighbour of it is on the roll.
 * Only in {@link ServicePaths} may a node occur twice, or the origin be a hop.
 *
 * @param reduced whether it hides less than a full path over a kept guard in distinct networks does
 * @param anonymity for people: "3 hops", or "reduced anonymity: ..." with the reason
 */
public record Path(List<NodeId> hops, boolean reduced, String anonymity) {

    public static final int FULL_HOPS = 3;
    public static final int MAX_HOPS = 5;

    private static final String DIRECT = "no anonymity: direct by choice";

    /** The one that hides most first. */
    public static final Comparator<Path> BY_ANONYMITY = Comparator.comparing(Path::reduced)
            .thenComparing(path -> path.hops().size(), Comparator.reverseOrder());

    public Path {
        hops = List.copyOf(hops);
        if (hops.isEmpty() || hops.size() > MAX_HOPS || turnsBack(hops)) {
            throw new IllegalArgumentException("a path has 1 to 5 hops and never turns back; this has " + hops.size());
        }
    }

    /** A relay extends neither to itself nor to the hop before it. */
    private static boolean turnsBack(List<NodeId> hops) {
        return IntStream.range(1, hops.size())
                .anyMatch(i -> hops.subList(Math.max(0, i - 2), i).contains(hops.get(i)));
    }

    /** The single hop that a user has chosen in the place of a full path. */
    public static Path direct(NodeId destination) {
        return new Path(List.of(destination), true, DIRECT);
    }

    public boolean isDirect() {
        return anonymity.equals(DIRECT);
    }

    /** Returns whether the path has fewer hops than a full one, although the user has not asked for that. */
    public boolean isShort() {
        return !isDirect() && hops.size() < FULL_HOPS;
    }

    /** Describes the path for people. One that hides less than it should also says how many relays it has. */
    public String label() {
        int relays = hops.size() - 1;
        return !reduced || isDirect()
                ? anonymity
                : anonymity + ", " + (relays == 0 ? "no relay" : Plurals.count(relays, "relay"));
    }

    /** A full path, with more hops. */
    public Path followedBy(List<NodeId> tail) {
        List<NodeId> all = Stream.concat(hops.stream(), tail.stream()).toList();
        return new Path(all, reduced, reduced ? anonymity : Plurals.count(all.size(), "hop"));
    }

    /** With the hops of a stem, which hides at least as much, as its relays. */
    public Path over(Path stem) {
        return new Path(stem.followedBy(List.of(destination())).hops(), reduced, anonymity);
    }

    public NodeId destination() {
        return hops.getLast();
    }

    /** The hops that only pass on. */
    public List<NodeId> relays() {
        return hops.subList(0, hops.size() - 1);
    }
}
