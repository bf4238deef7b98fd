package org.nonos.mesh.gossip;

import java.util.OptionalLong;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;

/** How gossip begins on a link, and begins again when a peer has restarted: HELLO, CHOKE, KINDS, and catching up. */
final class Greetings {

    /** Four lanes of these fit what a peer notes down of one announcer. */
    static final int CATCH_UP_PER_LANE = 256;

    /** A link that is no neighbour's and is gone by then has cost no catching up. */
    static final long CATCH_UP_MILLIS = 10_000;

    private static final Pacer.Rate HELLOS = new Pacer.Rate(1, 8);

    private final Salts salts;
    private final Agenda agenda;
    private final Peers peers;
    private final RecentItems recent;
    private final PendingItems pending;
    private final Announcements announcements;

    Greetings(
            Salts salts,
            Agenda agenda,
            Peers peers,
            RecentItems recent,
            PendingItems pending,
            Announcements announcements) {
        this.salts = salts;
        this.agenda = agenda;
        this.peers = peers;
        this.recent = recent;
        this.pending = pending;
        this.announcements = announcements;
    }

    void linkUp(PeerState peer, Effects<GossipEffect> out) {
        clearSlot(peer);
        out.add(new GossipEffect.Send(peer.id, new GossipFrame.Hello(salts.own(), false)));
    }

    void linkDown(PeerState peer) {
        cancelCatchUp(peer);
    }

    void hello(PeerState peer, GossipFrame.Hello hello, long now, Effects<GossipEffect> out) {
        if (peer.helloPacer.reserve(now, HELLOS, 0) == Pacer.TOO_LONG) {
            Conduct.malformed(peer, "hello-rate", out);
            return;
        }
        OptionalLong salt = OptionalLong.of(hello.salt());
        if (!hello.answered()) {
            out.add(new GossipEffect.Send(peer.id, new GossipFrame.Hello(salts.own(), true)));
        } else if (peer.salt.equals(salt)) {
            return;
        }
        if (peer.salt.isPresent()) {
            beginAgain(peer, !peer.salt.equals(salt));
        }
        peer.salt = salt;
        if (peer.chokedByUs) {
            out.add(new GossipEffect.Send(peer.id, new GossipFrame.Choke()));
        }
        out.add(new GossipEffect.Send(peer.id, GossipFrame.Kinds.KNOWN));
        if (peers.areFew()) {
            catchUp(peer, now, out);
        } else {
            planCatchUp(peer, now);
        }
    }

    /** The last frame of a greeting, so by now we know whether the peer chokes us. Only the first one counts. */
    void kinds(PeerState peer, GossipFrame.Kinds kinds, long now, Effects<GossipEffect> out) {
        if (peer.toldKinds) {
            return;
        }
        peer.toldKinds = true;
        peer.kinds = kinds;
        if (peers.isNeighbour(peer)) {
            catchUp(peer, now, out);
        } else {
            planCatchUp(peer, now);
        }
    }

    private void planCatchUp(PeerState peer, long now) {
        if (peer.catchUp == null) {
            peer.catchUp = agenda.alarm((then, out) -> catchUp(peer, then, out));
        }
        peer.catchUp.setBy(now + CATCH_UP_MILLIS);
    }

    private void catchUp(PeerState peer, long now, Effects<GossipEffect> out) {
        cancelCatchUp(peer);
        announcements.catchUp(peer, recent.toCatchUp(CATCH_UP_PER_LANE, now), now, out);
    }

    private static void cancelCatchUp(PeerState peer) {
        if (peer.catchUp != null) {
            peer.catchUp.cancel();
        }
    }

    /** The peer has restarted, or was cut off from its gateway and missed what we sent meanwhile. */
    private void beginAgain(PeerState peer, boolean restarted) {
        peer.chokesUs = false;
        peer.toldKinds = false;
        peers.neighboursChanged();
        clearSlot(peer);
        if (restarted) {
            peer.kinds = GossipFrame.Kinds.ASSUMED;
            peer.announced.clear();
            peer.unserved.clear();
        }
    }

    private void clearSlot(PeerState peer) {
        pending.clearSlot(peer.slot);
        recent.clearSlot(peer.slot);
    }
}
