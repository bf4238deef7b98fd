package org.nonos.mesh.state.api;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * By which way a stream goes, as routing tells it.
 *
 * @param path relays in order, the destination last; empty while unknown
 * @param anonymity "3 hops", or what reduces it; empty while unknown
 * @param drainAtMillis from what time of day on nothing new should be asked for this way, because its circuit ends;
 *     0: not known
 * @param fare what the circuit pays, for people; empty while unknown
 */
public record Way(List<NodeId> path, String anonymity, long drainAtMillis, String fare) {

    public static final Way UNKNOWN = new Way(List.of(), "", 0);

    public Way {
        path = List.copyOf(path);
    }

    public Way(List<NodeId> path, String anonymity, long drainAtMillis) {
        this(path, anonymity, drainAtMillis, "");
    }

    /** The nodes between here and the destination. */
    public List<NodeId> relays() {
        return path.isEmpty() ? path : path.subList(0, path.size() - 1);
    }
}
