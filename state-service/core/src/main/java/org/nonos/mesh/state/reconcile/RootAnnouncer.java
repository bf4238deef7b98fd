package org.nonos.mesh.state.reconcile;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.SendFrame;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.message.RootsFrame;
import org.nonos.mesh.state.message.SizeFrame;

/**
 * When this node tells linked peers its roots: a new link and a change at once, a peer whose roots differ every few
 * seconds, and one that has the same ever more rarely. With many peers it tells only a few at a time ({@link
 * AnnouncementRounds}), and answers those that tell theirs.
 */
final class RootAnnouncer {

    static final long LONGEST_GAP_MILLIS = 300_000;

    /** A node with few peers repeats its roots to each of them, so it does that more rarely. */
    private static final long LONGEST_GAP_TO_EACH_MILLIS = 900_000;

    static final int MANY_PEERS = 8;

    private final Timing timing;
    private final RandomGenerator random;
    private final AnnouncementRounds rounds;
    private final RecentGrowth growth;

    /** Who had its turn last, or linked last, comes last. */
    private final LinkedHashMap<NodeId, Told> peers = new LinkedHashMap<>();

    private @Nullable RootsFrame seen;
    private @Nullable RootsFrame announced;
    private long announcedAtMillis = Long.MIN_VALUE / 2;

    /**
     * The last time that a peer was told.
     *
     * @param gapMillis until the next time, before it is varied
     */
    private record Told(RootsFrame roots, long atMillis, long gapMillis, long nextMillis) {}

    RootAnnouncer(Timing timing, RandomGenerator random, RecentGrowth growth) {
        this.growth = growth;
        this.timing = timing;
        this.random = random;
        this.rounds = new AnnouncementRounds(timing);
    }

    void linkUp(NodeId peer, RootsFrame ours, long nowMillis, Effects<StateEffect> out) {
        peers.put(peer, tell(peer, ours, timing.rootsChangedMillis(), nowMillis, out));
    }

    void linkDown(NodeId peer) {
        peers.remove(peer);
    }

    void linksLost() {
        peers.clear();
    }

    boolean hasManyPeers() {
        return peers.size() >= MANY_PEERS;
    }

    void learned() {
        rounds.learned();
    }

    /** Tells a peer that has just told its roots, unless it knows ours, or that was its own answer. */
    void answer(NodeId peer, RootsFrame ours, boolean agrees, long nowMillis, Effects<StateEffect> out) {
        Told last = Objects.requireNonNull(peers.get(peer));
        boolean knows = last.roots().sameRoots(ours) && (agrees || last.roots().cycle() == ours.cycle());
        if (!knows
                && nowMillis - last.atMillis() >= Math.max(timing.rootsGapMillis(), timing.rootsChangedMillis() / 2)) {
            peers.putLast(peer, tell(peer, ours, timing.rootsChangedMillis(), nowMillis, out));
        }
    }

    /**
     * @param agrees whether a peer's roots are the same, as it last told them
     * @return when there is more to do, if nothing changes
     */
    long tick(RootsFrame ours, Predicate<NodeId> agrees, long nowMillis, Effects<StateEffect> out) {
        if (seen == null || !ours.sameRoots(seen)) {
            seen = ours;
            rounds.changed(nowMillis);
        }
        if (!hasManyPeers()) {
            return tellEach(ours, agrees, nowMillis, out);
        }
        for (int left = rounds.take(nowMillis); left > 0; left--) {
            NodeId peer = peers.sequencedKeySet().getFirst();
            peers.putLast(peer, tell(peer, ours, timing.rootsChangedMillis(), nowMillis, out));
        }
        return rounds.dueMillis();
    }

    private long tellEach(RootsFrame ours, Predicate<NodeId> agrees, long nowMillis, Effects<StateEffect> out) {
        if (announced == null || !ours.sameRoots(announced)) {
            if (nowMillis - announcedAtMillis < timing.rootsGapMillis()) {
                return announcedAtMillis + timing.rootsGapMillis();
            }
            announced = ours;
            announcedAtMillis = nowMillis;
            peers.replaceAll((peer, _) -> tell(peer, ours, timing.rootsChangedMillis(), nowMillis, out));
        }
        long dueMillis = Long.MAX_VALUE;
        for (Map.Entry<NodeId, Told> entry : peers.entrySet()) {
            boolean same = agrees.test(entry.getKey());
            if (nowMillis >= dueMillis(entry.getValue(), same, ours)) {
                entry.setValue(tell(entry.getKey(), ours, gap(entry.getValue(), same, nowMillis), nowMillis, out));
            }
            dueMillis = Math.min(dueMillis, dueMillis(entry.getValue(), same, ours));
        }
        return dueMillis;
    }

    /** Only roots of one cycle are compared, so who differs hears of each. */
    private long dueMillis(Told last, boolean same, RootsFrame ours) {
        return same || last.roots().cycle() == ours.cycle()
                ? last.nextMillis()
                : Math.min(last.nextMillis(), last.atMillis() + timing.rootsGapMillis());
    }

    private long gap(Told last, boolean same, long nowMillis) {
        long idle = timing.rootsIdleMillis();
        if (same) {
            return Math.max(idle, Math.min(LONGEST_GAP_TO_EACH_MILLIS, 2 * last.gapMillis()));
        }
        return nowMillis - announcedAtMillis < idle ? timing.rootsChangedMillis() : idle;
    }

    private Told tell(NodeId peer, RootsFrame ours, long gapMillis, long nowMillis, Effects<StateEffect> out) {
        if (growth.grownBy() > (hasManyPeers() ? 0 : GossipLead.FAR_AHEAD)) {
            out.add(new SendFrame(Optional.of(peer), SizeFrame.MESSAGE, new SizeFrame(growth.size()).encode()));
        }
        out.add(new SendFrame(Optional.of(peer), RootsFrame.MESSAGE, ours.encode()));
        long varied = gapMillis * 4 / 5 + random.nextLong(Math.max(1, gapMillis * 2 / 5));
        return new Told(ours, nowMillis, gapMillis, nowMillis + varied);
    }
}
