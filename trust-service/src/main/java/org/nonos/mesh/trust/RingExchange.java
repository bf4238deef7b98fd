package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.trust.ring.RingName;
import org.nonos.mesh.trust.ring.RingProtocol;

/**
 * Makes the rings of linked nodes equal. Gossip brings a new ring within a second, to those
 * who listen then; without its ring no receipt can be verified, so who was away asks. Each side says which rings it holds,
 * and is sent the others.
 */
final class RingExchange {

    /** In a small mesh, said again after so many intervals though nothing has changed, and then ever more rarely: an answer may have been lost. */
    private static final int QUIET_INTERVALS = 6;

    private final RingProtocol rings;
    private final Pace pace;
    private final PeerSchedule schedule;
    private final RandomGenerator random;
    private final Map<NodeId, Peer> peers = new TreeMap<>();
    private long toldNews;

    RingExchange(RingProtocol rings, Pace pace, RandomGenerator random) {
        this.rings = rings;
        this.pace = pace;
        this.schedule = new PeerSchedule(pace, random);
        this.random = random;
    }

    /** What is known of one linked peer. */
    private static final class Peer {
        /** What it named last that this node lacked: asked for once, since this node may have no room for it. */
        List<RingName> lacked = List.of();

        /** The last pause before a repetition, or 0 after news. */
        long pauseMillis;

        long notBeforeMillis = Long.MIN_VALUE;
        long answerByMillis = Long.MIN_VALUE;
        long answeredMillis = Long.MIN_VALUE / 2;
    }

    void linkUp(NodeId id, long nowMillis) {
        peers.put(id, new Peer());
        schedule.linkUp(id, nowMillis);
        schedule.planSoon(id, nowMillis);
    }

    void linkDown(NodeId id) {
        peers.remove(id);
        schedule.linkDown(id);
    }

    void clear() {
        peers.clear();
        schedule.clear();
    }

    long nextMillis() {
        return toldNews == news() ? schedule.nextMillis() : Long.MIN_VALUE;
    }

    /** In a large mesh, what gossip has brought to this node it has brought to its peers. */
    private long news() {
        return pace.isSmall() ? rings.changes() : rings.takenFromPeers();
    }

    void tick(long nowMillis, Step out) {
        if (toldNews != news()) {
            toldNews = news();
            peers.forEach((id, peer) -> hurry(id, peer, nowMillis));
        }
        for (NodeId id : schedule.takeDue(nowMillis)) {
            Peer peer = Objects.requireNonNull(peers.get(id));
            if (nowMillis < peer.notBeforeMillis) {
                schedule.plan(id, peer.notBeforeMillis);
            } else {
                ask(id, peer, nowMillis, out);
            }
        }
    }

    private void hurry(NodeId id, Peer peer, long nowMillis) {
        peer.pauseMillis = 0;
        schedule.plan(id, nowMillis);
    }

    private void ask(NodeId id, Peer peer, long nowMillis, Step out) {
        peer.notBeforeMillis = nowMillis + Pace.jittered(pace.intervalMillis(), random);
        peer.answerByMillis = nowMillis + Reconciler.ANSWER_MILLIS;
        if (pace.isSmall()) {
            peer.pauseMillis = Math.max(
                    QUIET_INTERVALS * pace.intervalMillis(), pace.quiet().after(peer.pauseMillis));
            schedule.plan(id, nowMillis + peer.pauseMillis);
        }
        out.add(Reconciler.send(id, new TrustMessage.Rings(rings.names())));
    }

    /**
     * What the peer lacks, as far as one frame holds it; it asks again when it has taken some. Where the peer has what this
     * node lacks, it will be asked at the next occasion.
     */
    void onRings(NodeId id, TrustMessage.Rings theirs, Clocks now, Step out) {
        Peer peer = peers.get(id);
        if (peer == null || now.steadyMillis() - peer.answeredMillis < pace.intervalMillis() / 2) {
            out.refused("rings-too-often");
            return;
        }
        peer.answeredMillis = now.steadyMillis();
        List<RingName> lacked = new ArrayList<>(theirs.names());
        lacked.removeAll(new HashSet<>(rings.names()));
        if (!peer.lacked.containsAll(lacked)) {
            hurry(id, peer, now.steadyMillis());
        }
        peer.lacked = lacked;
        List<byte[]> records = rings.recordsBeyond(theirs.names(), now.wallMillis());
        if (!records.isEmpty()) {
            out.add(Reconciler.send(id, new TrustMessage.RingRecords(records)));
        }
    }

    /** Whether records are awaited from this peer. Each question has one answer. */
    boolean takeAsked(NodeId id, long nowMillis) {
        Peer peer = peers.get(id);
        boolean asked = peer != null && nowMillis < peer.answerByMillis;
        if (peer != null) {
            peer.answerByMillis = Long.MIN_VALUE;
        }
        return asked;
    }
}
