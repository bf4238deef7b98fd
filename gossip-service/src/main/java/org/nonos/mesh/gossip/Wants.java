package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gossip.GossipEffect.Refused;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;

/**
 * Announced items that we lack. An announcement is answered with a pull after a short silence, in case the item comes by
 * itself, and at once where it comes over an eager link, on which it would have come. When
 * the pull is not answered in time, the next announcer is asked, later each time.
 */
final class Wants {

    static final long SILENCE_MILLIS = 60;
    static final long PULL_DEADLINE_MILLIS = 300;

    /** Patience with the only announcer: to give up on it helps nobody. */
    static final long LAST_DEADLINE_MILLIS = 3_000;

    private static final int MAX_ANNOUNCERS = 8;
    private static final long MAX_AGE_MILLIS = 60_000;
    private static final long CROWDED_MILLIS = 200;

    /** A deadline that is noticed later than this shows that this node is short of processor time. */
    private static final long MAX_OWN_DELAY_MILLIS = 1_000;

    /** One missing item. */
    static final class Want {
        final PeerState owner;
        final long firstMillis;
        final Agenda.Alarm due;
        final List<PeerState> announcers = new ArrayList<>(2);
        final List<PeerState> heardFrom = new ArrayList<>(2);
        int attempt;
        long answerDueMillis;

        /** The least that an announcer has said. */
        int ageMinutes;

        @Nullable
        PeerState asked;

        Want(PeerState owner, long firstMillis, Agenda.Alarm due) {
            this.due = due;
            this.owner = owner;
            this.firstMillis = firstMillis;
            add(owner);
        }

        void markAnnouncers(TrackedItem item) {
            for (PeerState peer : heardFrom) {
                if (peer.linked) {
                    item.knownBy.set(peer.slot);
                }
            }
        }

        void add(PeerState peer) {
            if (heardFrom.size() < MAX_ANNOUNCERS && !heardFrom.contains(peer)) {
                heardFrom.add(peer);
                announcers.add(peer);
            }
        }
    }

    private final GossipLimits limits;
    private final Agenda agenda;
    private final Map<Long, Want> bySalted = new HashMap<>();
    private final List<PeerState> toAsk = new ArrayList<>();
    private final Conduct conduct;

    Wants(GossipLimits limits, Agenda agenda, Conduct conduct) {
        this.conduct = conduct;
        this.limits = limits;
        this.agenda = agenda;
    }

    void announced(PeerState peer, long salted, int ageMinutes, long now, Effects<GossipEffect> out) {
        Want known = bySalted.get(salted);
        if (known != null) {
            known.add(peer);
            known.ageMinutes = Math.min(known.ageMinutes, ageMinutes);
        } else if (peer.wantedCount >= limits.wantedPerPeer() || bySalted.size() >= limits.wanted()) {
            out.add(new Refused("wanted-full"));
        } else {
            Want want = new Want(peer, now, agenda.alarm((then, _) -> pullDue(salted, then)));
            want.ageMinutes = ageMinutes;
            bySalted.put(salted, want);
            peer.wantedCount++;
            if (peer.chokedByUs) {
                want.due.setBy(now + SILENCE_MILLIS);
            } else {
                ask(want, salted, now);
            }
        }
    }

    /** The item is here, from whomever. */
    Optional<Want> arrived(long salted, PeerState from, long now) {
        from.answeredLate(salted, now);
        Want want = bySalted.remove(salted);
        if (want == null) {
            return Optional.empty();
        }
        want.owner.wantedCount--;
        want.due.cancel();
        PeerState asked = want.asked;
        if (asked != null) {
            asked.pullsInFlight--;
            if (asked == from) {
                asked.answeredInTime(now);
            }
        }
        return Optional.of(want);
    }

    private void pullDue(long salted, long now) {
        Want want = bySalted.get(salted);
        if (want == null) {
            return;
        }
        PeerState silent = want.asked;
        long lateMillis = now - want.answerDueMillis;
        if (silent != null && lateMillis > MAX_OWN_DELAY_MILLIS) {
            // The answer may be waiting in this node's own queue, so the peer gets that time once more.
            want.answerDueMillis = Long.MAX_VALUE;
            want.due.setBy(now + Math.min(lateMillis, LAST_DEADLINE_MILLIS));
            return;
        }
        if (silent != null) {
            conduct.overdue(silent, salted, now);
            silent.pullsInFlight--;
            want.asked = null;
        }
        want.announcers.removeIf(peer -> !peer.linked || peer.isMuted(now));
        if (want.announcers.isEmpty() || now - want.firstMillis > MAX_AGE_MILLIS) {
            bySalted.remove(salted);
            want.owner.wantedCount--;
            return;
        }
        ask(want, salted, now);
    }

    private void ask(Want want, long salted, long now) {
        for (PeerState peer : want.announcers) {
            if (peer.pullsInFlight < peer.pullWindow) {
                pull(want, peer, salted, now);
                return;
            }
        }
        want.due.setBy(now + CROWDED_MILLIS);
    }

    private void pull(Want want, PeerState peer, long salted, long now) {
        want.announcers.remove(peer);
        want.asked = peer;
        peer.pullsInFlight++;
        if (peer.toPull.isEmpty()) {
            toAsk.add(peer);
        }
        peer.toPull.add(salted);
        long patience = want.announcers.isEmpty()
                ? LAST_DEADLINE_MILLIS
                : PULL_DEADLINE_MILLIS + 2 * peer.rttMillis << Math.min(want.attempt, 5);
        want.attempt++;
        want.answerDueMillis = now + patience;
        want.due.setBy(now + patience);
    }

    /** Sends what this step decided to pull; a window of pulls fits one frame. */
    void flush(Effects<GossipEffect> out) {
        for (PeerState peer : toAsk) {
            out.add(new GossipEffect.Send(peer.id, new GossipFrame.Pull(peer.toPull)));
            peer.toPull.clear();
        }
        toAsk.clear();
    }

    int count() {
        return bySalted.size();
    }
}
