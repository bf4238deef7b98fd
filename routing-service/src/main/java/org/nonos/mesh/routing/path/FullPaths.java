package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * Remembers the full paths that this node has known, for which {@link ShortPathRule} lets anonymous work wait.
 *
 * <p>The memory is kept for each destination, because a sparse mesh may never have offered a full path to some of its nodes, such as
 * a laptop's only peer. The rows follow from the mesh's edges, and do not show where circuits have led.
 */
public final class FullPaths {

    public static final String TABLE = "fullpaths";

    private static final int MAX_DESTINATIONS = 256;

    /** A mesh that is small only for lack of hubs can have any number of nodes. */
    private static final int MAX_SURVEYED = 64;

    /** Among more nodes than are surveyed, a survey can take tens of milliseconds, and is made only this often. */
    private static final long LARGE_SURVEY_MILLIS = 5_000;

    private static final byte SOME_DESTINATIONS = 1;
    private static final byte ALL_DESTINATIONS = 2;

    private final PathChooser chooser;
    private final Nodes nodes;
    private final boolean allowShortening;
    private final SequencedSet<NodeId> destinations = new LinkedHashSet<>();
    private final List<Write> unsaved = new ArrayList<>();

    /** Is 0 until a full path has been known. The row with this node's own id holds it. */
    private byte extent;

    private long surveyedAtMillis;

    public FullPaths(PathChooser chooser, PathPolicy policy) {
        this.chooser = chooser;
        this.nodes = chooser.nodes();
        this.allowShortening = policy.shortening() == Shortening.ALWAYS;
    }

    /** Reads a row of {@link #TABLE}. A user who allows shorter paths has also told the node to forget the full ones. */
    public void restore(byte[] key, byte[] value) {
        if (allowShortening || key.length != Bytes32.LENGTH || value.length != 1) {
            unsaved.add(Write.delete(TABLE, key));
        } else if (NodeId.of(key).equals(nodes.own().id())) {
            extent = value[0];
        } else {
            destinations.add(NodeId.of(key));
        }
    }

    /** Notes a circuit that this node has built. */
    public void built(Path path, CircuitPurpose purpose, PathRequest request, long nowMillis) {
        // A path that passes this node again has three hops even among three nodes.
        if (!path.isShort() && !showsOrigin(purpose, request) && hasAny(nowMillis)) {
            extend(chooser.isSmallMesh() ? SOME_DESTINATIONS : ALL_DESTINATIONS);
        }
    }

    /**
     * Notes the full paths that exist now, and returns what has to be stored. Among four nodes only a circuit begins the memory, so that
     * a passer-by leaves an idle mesh of three as it was.
     */
    public List<Write> changes(long nowMillis) {
        if (!allowShortening
                && extent != ALL_DESTINATIONS
                && (extent != 0 || nodes.meshSize() > PathChooser.FEW_NODES)
                && (nodes.meshSize() <= MAX_SURVEYED
                        || Math.abs(nowMillis - surveyedAtMillis) >= LARGE_SURVEY_MILLIS)) {
            surveyedAtMillis = nowMillis;
            List<NodeId> unknown =
                    surveyed().filter(node -> !destinations.contains(node)).toList();
            if (!unknown.isEmpty()) {
                unknown.stream()
                        .filter(new PathSurvey(chooser, nowMillis)::hasFullPath)
                        .forEach(this::remember);
            }
        }
        List<Write> writes = List.copyOf(unsaved);
        unsaved.clear();
        return writes;
    }

    private void remember(NodeId destination) {
        extend(SOME_DESTINATIONS);
        destinations.add(destination);
        unsaved.add(Write.put(TABLE, destination.toArray(), new byte[] {SOME_DESTINATIONS}));
        if (destinations.size() > MAX_DESTINATIONS) {
            unsaved.add(Write.delete(TABLE, destinations.removeFirst().toArray()));
        }
    }

    private void extend(byte wider) {
        if (!allowShortening && wider > extent) {
            extent = wider;
            unsaved.add(Write.put(TABLE, nodes.own().id().toArray(), new byte[] {wider}));
        }
    }

    /** Returns whether a short path to the node would hide less than the paths that this node has known. */
    boolean expectsFullPath(NodeId destination, CircuitPurpose purpose, long nowMillis) {
        return extent != 0
                && (extent == ALL_DESTINATIONS
                        || mayPassOrigin(purpose)
                        || destinations.contains(destination)
                        || !hasAny(nowMillis));
    }

    /** Returns how many hops the longest path over signed edges would have now, counting no further than a full path. */
    int hopsOverEdges(NodeId destination, CircuitPurpose purpose, long nowMillis) {
        PathSurvey survey = new PathSurvey(chooser, nowMillis);
        if (mayPassOrigin(purpose) ? surveyed().anyMatch(survey::hasFullPath) : survey.hasFullPath(destination)) {
            return Path.FULL_HOPS;
        }
        return survey.relaysBeside(destination).stream().anyMatch(Relay::linked) ? 2 : 1;
    }

    /** Returns whether this node remembers any full path. */
    public boolean knewAny() {
        return extent != 0;
    }

    /** Returns whether a full path leads to any node now. */
    public boolean hasAny(long nowMillis) {
        return !chooser.isSmallMesh() || surveyed().anyMatch(new PathSurvey(chooser, nowMillis)::hasFullPath);
    }

    /** The peer of a reconciliation can tell who asks, whatever the path, and a direct circuit is the user's own choice. */
    static boolean showsOrigin(CircuitPurpose purpose, PathRequest request) {
        return purpose == CircuitPurpose.DIRECT
                || (purpose == CircuitPurpose.GENERAL && request.traffic() == Traffic.SINGLE);
    }

    /** Such circuits can go on from the end of any full path, so a destination cannot shorten them by choosing its links. */
    private static boolean mayPassOrigin(CircuitPurpose purpose) {
        return switch (purpose) {
            case SERVICE_RENDEZVOUS, SERVICE_INTRODUCTION, CLIENT_INTRODUCTION, DIRECTORY -> true;
            case GENERAL, CLIENT_RENDEZVOUS, MIRROR, DIRECT -> false;
        };
    }

    private Stream<NodeId> surveyed() {
        return nodes.all().stream()
                .filter(node -> node.hasOnionKey() && node.isPresent() && PathChooser.canServe(node))
                .limit(MAX_SURVEYED)
                .map(Relay::id);
    }
}
