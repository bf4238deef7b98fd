package org.nonos.mesh.routing.path;

import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;

/**
 * Decides which work may take a path with fewer than two relays when no longer one exists. No other class decides that.
 *
 * <ul>
 *   <li>Hidden services and anonymous receipts wait.
 *   <li>Other anonymous work waits in an open mesh. Otherwise whoever can stop relays could watch its circuits arrive without one.
 *   <li>That work goes on in a closed mesh, because the members know each other.
 *   <li>Work that names its node anyway goes on.
 * </ul>
 *
 * <p>Work waits only for a kind of path that this node has {@linkplain FullPaths known}, so a mesh of two or three does all its work.
 */
public final class ShortPathRule {

    private final PathChooser chooser;
    private final FullPaths fullPaths;
    private final Shortening shortening;
    private boolean closed;

    public ShortPathRule(PathChooser chooser, FullPaths fullPaths, PathPolicy policy) {
        this.chooser = chooser;
        this.fullPaths = fullPaths;
        this.shortening = policy.shortening();
    }

    /** Sets whether all nodes of the mesh have shown a realm key. */
    public void setClosed(boolean closed) {
        this.closed = closed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns whether work of this kind takes the longest path that exists, whatever this node has known. */
    public boolean goesOn(Secrecy secrecy) {
        return switch (shortening) {
            case ALWAYS -> true;
            case NEVER -> false;
            case BY_RULE ->
                switch (secrecy) {
                    case HIDDEN -> false;
                    case ANONYMOUS -> closed;
                    case NAMED, ANNOUNCED -> true;
                };
        };
    }

    /** Returns whether the request has to wait instead of taking a short path. */
    public boolean forbidsShortPath(PathRequest request, CircuitPurpose purpose, Secrecy secrecy, long nowMillis) {
        return !goesOn(secrecy)
                && !FullPaths.showsOrigin(purpose, request)
                && fullPaths.expectsFullPath(request.destination(), purpose, nowMillis);
    }

    /**
     * Returns whether short paths are drawn at all. In a large open mesh they are not, because a stranger could bring one about by
     * choosing whom it links with.
     */
    public boolean drawsShortPaths(Secrecy secrecy) {
        return chooser.isSmallMesh() || (closed && goesOn(secrecy));
    }

    /** Returns how many hops the longest path to the node would have now, counting no further than a full path. */
    public int hopsOffered(NodeId destination, CircuitPurpose purpose, long nowMillis) {
        boolean hasRelaysEnough = !chooser.isSmallMesh()
                && (!closed
                        || chooser.choose(destination, PathConstraints.NONE, nowMillis)
                                .isPresent());
        return hasRelaysEnough ? Path.FULL_HOPS : fullPaths.hopsOverEdges(destination, purpose, nowMillis);
    }

    /** Tells the operator in whole sentences why work of this kind waits, and which option would let that work go on. */
    public String explain(Secrecy secrecy) {
        String setting = PathPolicy.ALLOW_SHORTENING;
        String cause = "Too few nodes are online for a path with two relays, and ";
        if (shortening == Shortening.NEVER) {
            return cause + setting + "=false forbids a shorter one. Remove that setting to go on with less anonymity.";
        }
        return secrecy == Secrecy.HIDDEN
                ? cause
                        + "hidden services and anonymous receipts, which a node also makes by itself, take no shorter one."
                        + " To go on without that protection,"
                        + " use a service that is exposed with --public, or set " + setting + "=true."
                : cause + "anonymous work takes no shorter one in an open mesh. Set " + setting
                        + "=true on this node to go on with less anonymity."
                        + " The commands mesh capsule fetch and mesh follow also go on with --listed, under this node's name,"
                        + " but such a follow cannot have --once.";
    }
}
