package org.nonos.mesh.trust.fee;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;

/** The links that stand, and when one of them next needs a look. */
final class FeeLinks {

    /** The gateway allows far fewer. */
    private static final int MOST = 4_096;

    private final Map<NodeId, FeeLink> byPeer = new TreeMap<>();
    private long dueAtMillis = FeeLink.NEVER;

    void up(NodeId peer, FeeStep step) {
        if (byPeer.size() < MOST) {
            byPeer.put(peer, new FeeLink(peer, step.steadyMillis));
            step.touched.add(peer);
        }
    }

    void down(NodeId peer) {
        byPeer.remove(peer);
    }

    void clear() {
        byPeer.clear();
    }

    Optional<FeeLink> find(NodeId peer) {
        return Optional.ofNullable(byPeer.get(peer));
    }

    /** Only if the peer has sent its terms. */
    Optional<FeeLink> partner(NodeId peer) {
        return find(peer).filter(FeeLink::takesPart);
    }

    Stream<FeeLink> partners() {
        return byPeer.values().stream().filter(FeeLink::takesPart);
    }

    /** Nothing goes to a peer that is away; whoever needs it to arrive repeats it. */
    void send(NodeId peer, FeeMessage message, FeeStep step) {
        partner(peer).ifPresent(_ -> step.send(peer, message));
    }

    void wakeAt(long steadyMillis) {
        dueAtMillis = Math.min(dueAtMillis, steadyMillis);
    }

    long dueAtMillis() {
        return dueAtMillis;
    }

    /** Whoever still waits for something afterwards sets it anew. */
    boolean wakes(long steadyMillis) {
        boolean due = steadyMillis >= dueAtMillis;
        dueAtMillis = due ? FeeLink.NEVER : dueAtMillis;
        return due;
    }
}
