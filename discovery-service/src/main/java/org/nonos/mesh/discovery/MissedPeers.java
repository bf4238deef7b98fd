package org.nonos.mesh.discovery;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * Decides which peers are dialled at a steady pace, instead of ever more rarely. A repair upstream gives a node no signal, so only such
 * a dial can end an outage. An unanswered dial costs a few SYN packets.
 *
 * <p>A node seeks only {@link DiallablePeers}, because each link is restored by the end that has opened it. A small mesh seeks every
 * silent one. In a large mesh peers leave all the time, so a node seeks them only while it has few links, or after it has lost many
 * at once. Times are those of the steady clock.
 */
final class MissedPeers {

    static final long ROUND_MILLIS = 15_000;
    private static final int MAX_PER_ROUND = 8;

    /** A node that has links gives a silent peer up after this time, and dials it only as rarely as any other. */
    static final long MAX_SILENCE_MILLIS = 30 * 86_400_000L;

    /** The links that one cut has broken time out within this time. */
    private static final long CUT_MILLIS = 90_000;

    private static final int MAX_PEERS = 1_024;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private static final class Peer {
        /** The last attempt was refused, or failed in a way that costs a whole handshake. */
        boolean answers;

        long silentSinceMillis = NEVER;
        long brokeAtMillis = NEVER;
        long soughtAtMillis = NEVER;

        /** Its link broke together with many others, and none of those is back. */
        boolean cutOff;
    }

    private final DiallablePeers diallable;
    private final DialPlanner dials;
    private final RecordTable table;
    private final int targetLinks;
    private final Map<NodeId, Peer> peers = new NewestMap<>(MAX_PEERS);
    private long nextMillis = Long.MAX_VALUE;

    MissedPeers(DiallablePeers diallable, DialPlanner dials, RecordTable table, int targetLinks) {
        this.diallable = diallable;
        this.dials = dials;
        this.table = table;
        this.targetLinks = targetLinks;
    }

    private Peer peer(NodeId node) {
        return peers.computeIfAbsent(node, _ -> new Peer());
    }

    /** Returns whether a new link with this node would show that an outage has ended. */
    boolean endsOutage(NodeId node) {
        Peer peer = peers.get(node);
        return dials.linkCount() == 0 || (peer != null && isMissed(peer));
    }

    private boolean isMissed(Peer peer) {
        return peer.cutOff || (peer.silentSinceMillis != NEVER && (!table.isLargeMesh() || hasFewLinks()));
    }

    private boolean hasFewLinks() {
        return dials.linkCount() < (table.isLargeMesh() ? Math.ceilDiv(targetLinks, 2) : targetLinks);
    }

    void linked(NodeId node) {
        Peer peer = peers.remove(node);
        if (peer != null && peer.cutOff) {
            peers.values().forEach(other -> other.cutOff = false);
        }
    }

    /** Call this after the {@link DialPlanner} has dropped the link. */
    void lost(NodeId node, LinkEnd reason, long nowMillis) {
        Peer peer = peer(node);
        // The next ordinary dial shows whether a peer that has closed the link is still there.
        peer.answers = reason.isOrderly() && reason != LinkEnd.ADDRESS_LOST;
        if (!peer.answers) {
            peer.silentSinceMillis = nowMillis;
            peer.brokeAtMillis = nowMillis;
            List<Peer> broken = peers.values().stream()
                    .filter(other -> nowMillis - other.brokeAtMillis <= CUT_MILLIS)
                    .toList();
            if (broken.size() >= 2 && 3 * broken.size() >= dials.linkCount()) {
                broken.forEach(other -> other.cutOff = true);
            }
        }
        wake(nowMillis);
    }

    void failed(NodeId node, LinkEnd reason, long nowMillis) {
        if (diallable.contains(node) && dials.link(node) == null) {
            Peer peer = peer(node);
            peer.answers = !isSilence(reason);
            if (!peer.answers && peer.silentSinceMillis == NEVER) {
                peer.silentSinceMillis = nowMillis;
            }
            wake(nowMillis);
        }
    }

    /** A name server that cannot be reached leaves no usable endpoint, and a frozen peer lets the handshake time out. */
    private static boolean isSilence(LinkEnd reason) {
        return reason.isUnreachable()
                || reason == LinkEnd.NO_USABLE_ENDPOINT
                || reason == LinkEnd.ADDRESS_LOST
                || reason == LinkEnd.TOO_MANY_DIALS
                || reason == LinkEnd.HANDSHAKE_TIMEOUT;
    }

    private void wake(long nowMillis) {
        nextMillis = Math.min(nextMillis, nowMillis + ROUND_MILLIS);
    }

    /** Returns the peers to dial now, beginning with those that have waited longest. */
    List<NodeId> due(Predicate<NodeId> wanted, long nowMillis) {
        if (nowMillis < nextMillis) {
            return List.of();
        }
        List<NodeId> due = diallable.all().stream()
                .filter(node -> isSought(node, nowMillis) && wanted.test(node))
                .sorted(Comparator.comparingLong(node -> peer(node).soughtAtMillis))
                .limit(perRound())
                .toList();
        due.forEach(node -> peer(node).soughtAtMillis = nowMillis);
        nextMillis = due.isEmpty() ? Long.MAX_VALUE : nowMillis + ROUND_MILLIS;
        return due;
    }

    /** In a large mesh any one link ends a partition, and a node with links enough shares the search with its peers. */
    private int perRound() {
        if (!table.isLargeMesh()) {
            return MAX_PER_ROUND;
        }
        return hasFewLinks() ? DialPlanner.MAX_PENDING : 1;
    }

    boolean isSought(NodeId node, long nowMillis) {
        Peer peer = peers.get(node);
        return peer != null
                && diallable.contains(node)
                && !peer.answers
                && isMissed(peer)
                && (dials.linkCount() == 0 || nowMillis - peer.silentSinceMillis < MAX_SILENCE_MILLIS);
    }

    long nextMillis() {
        return nextMillis;
    }
}
