package org.nonos.mesh.routing.path;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.protocol.identity.NodeId;

/** Where a circuit is to end, and which paths serve there. */
public interface PathRequest {

    NodeId destination();

    /** Names the {@link Vanguards} that the path uses: those of a hidden service, or of a zone's owner or follower. Or empty. */
    default String hostedService() {
        return "";
    }

    /** Whether it is for a connection that a user waits for, and no other path depends on it. */
    default boolean isVisit() {
        return false;
    }

    default Traffic traffic() {
        return Traffic.LEG;
    }

    /** Nodes that a circuit which stands already must not have as relays. */
    Set<NodeId> avoid();

    /**
     * @param guards in the order in which they are tried
     * @param find the best path to the destination within constraints
     */
    Optional<Path> choose(List<NodeId> guards, Function<PathConstraints, Optional<Path>> find);

    /** Chooses likewise. A request that cares more for speed than for disjoint relays first tries to avoid the slow ones. */
    default Optional<Path> choose(
            List<NodeId> guards, RelaySpeeds speeds, Function<PathConstraints, Optional<Path>> find) {
        return choose(guards, find);
    }

    /** Whether it serves beside the paths that were taken for the same purpose. */
    boolean suits(Path standing, List<NodeId> guards);

    /** The circuit that is had in the end. */
    void take(Path path);

    /** A circuit that shares its purpose with no other. */
    static PathRequest single(NodeId destination, Set<NodeId> avoid) {
        return new Single(destination, avoid, "");
    }

    /** See {@link #single}. */
    record Single(NodeId destination, Set<NodeId> avoid, String hostedService) implements PathRequest {

        @Override
        public Traffic traffic() {
            return Traffic.SINGLE;
        }

        @Override
        public Optional<Path> choose(List<NodeId> guards, Function<PathConstraints, Optional<Path>> find) {
            return find.apply(PathConstraints.avoiding(avoid));
        }

        @Override
        public boolean suits(Path standing, List<NodeId> guards) {
            return true;
        }

        @Override
        public void take(Path path) {
            // No other depends on it.
        }
    }
}
