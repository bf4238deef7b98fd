package org.nonos.mesh.gossip;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gossip.GossipEffect.Count;
import org.nonos.mesh.gossip.GossipEffect.Counter;
import org.nonos.mesh.gossip.GossipEffect.Refused;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;

/** Announcements that come in, and pulls that come in: both within a rate per peer. */
final class Asking {

    private static final Pacer.Rate ANNOUNCED_IDS = new Pacer.Rate(1_000, 8_192);
    private static final Pacer.Rate PULLED_IDS = new Pacer.Rate(500, 4_096);
    private static final int MAX_SERVED = 3;
    private static final long REPULL_BASE_MILLIS = 500;

    private static final long UNSERVED_MILLIS = 5_000;

    private final Agenda agenda;
    private final RecentItems recent;
    private final Outboxes outboxes;
    private final Announcements announcements;
    private final Spread spread;
    private final Conduct conduct;
    private final ItemIntake intake;

    Asking(
            Agenda agenda,
            RecentItems recent,
            Outboxes outboxes,
            Announcements announcements,
            Spread spread,
            Conduct conduct,
            ItemIntake intake) {
        this.agenda = agenda;
        this.recent = recent;
        this.outboxes = outboxes;
        this.announcements = announcements;
        this.spread = spread;
        this.conduct = conduct;
        this.intake = intake;
    }

    void announced(PeerState peer, GossipFrame.Announce announce, long now, Effects<GossipEffect> out) {
        Iterator<Integer> ages = peer.nextAges.iterator();
        peer.nextAges = List.of();
        if (peer.isMuted(now)) {
            out.add(new Refused("muted"));
            return;
        }
        Pacer.Rate rate = scaled(ANNOUNCED_IDS, peer);
        for (long salted : announce.saltedIds()) {
            if (!peer.announcePacer.take(now, rate)) {
                out.add(new Refused("announce-rate"));
                return;
            }
            intake.announced(peer, salted, ages.hasNext() ? ages.next() : 0, now, out);
        }
    }

    void pulled(PeerState peer, GossipFrame.Pull pull, long now, Effects<GossipEffect> out) {
        Pacer.Rate rate = scaled(PULLED_IDS, peer);
        for (long salted : pull.saltedIds()) {
            if (!peer.pullPacer.take(now, rate)) {
                out.add(new Refused("pull-rate"));
                return;
            }
            Optional<AnnouncedIds.Pulled> announced = peer.announced.pull(salted);
            if (announced.isEmpty()) {
                conduct.pulledUnknown(peer, now);
                out.add(new Refused("unknown-pull"));
            } else {
                serve(peer, salted, announced.get(), now, out);
            }
        }
    }

    private static Pacer.Rate scaled(Pacer.Rate rate, PeerState peer) {
        return peer.member ? new Pacer.Rate(PeerState.MEMBER_FACTOR * rate.perSecond(), rate.burst()) : rate;
    }

    /** The same item goes to the same peer at most three times, each time later: eight bytes must not buy many. */
    private void serve(
            PeerState peer, long salted, AnnouncedIds.Pulled announced, long now, Effects<GossipEffect> out) {
        Optional<TrackedItem> item = recent.find(announced.ours);
        if (item.isEmpty()) {
            out.add(new Refused("pull-too-late"));
        } else if (announced.served >= MAX_SERVED || now < announced.nextServeMillis) {
            out.add(new Refused("pull-repeated"));
        } else if (outboxes.queue(peer, item.get(), true)) {
            announced.nextServeMillis = now + (REPULL_BASE_MILLIS << announced.served);
            announced.served++;
            out.add(new Count(Counter.PULLED, item.get().item.kind(), 1));
            spread.pulled(peer, item.get(), now);
        } else {
            announced.served++;
            if (announced.served < MAX_SERVED) {
                announceAgain(peer, salted, now);
            }
        }
    }

    /** The peer will have given up by the time that its queue has room. */
    private void announceAgain(PeerState peer, long salted, long now) {
        if (peer.unserved.isEmpty()) {
            agenda.add(now + UNSERVED_MILLIS, (then, out) -> {
                if (peer.linked && !peer.unserved.isEmpty()) {
                    announcements.send(peer, peer.unserved, then, out);
                }
                peer.unserved.clear();
            });
        }
        if (peer.unserved.size() < GossipFrameCodec.MAX_IDS) {
            peer.unserved.add(salted);
        }
    }
}
