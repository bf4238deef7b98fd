package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.RootsInfo.PeerRoots;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Penalise;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.RootsFrame;
import org.nonos.mesh.state.message.SizeFrame;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.remote.SourceRanking;
import org.nonos.mesh.state.sketch.SketchKey;
import org.nonos.mesh.state.time.AnchorChain;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * Tells linked peers this node's roots, hears theirs, and reconciles where a difference stands for a while. Among many peers
 * roots are told rarely, so they count as of the moment in which they came: a later change here makes no peer differ.
 */
public final class RootExchange implements Reconciliation.Listener {

    /** Peers announce at most this often; more is refused. */
    private static final long LEAST_GAP_MILLIS = 100;

    /** One announcement removes at most this many postdated receipts, which takes some hundred milliseconds. */
    private static final int MAX_POSTDATED = 4_096;

    private static final long LONGEST_PAUSE_MILLIS = 300_000;
    private static final long LONGEST_VAIN_PAUSE_MILLIS = 30_000;

    private final Reconciliation.Parts parts;
    private final TimeOfDay time;
    private final AnchorChain cycles;
    private final SourceRanking ranking;
    private final RandomGenerator random;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
    private final RootAnnouncer announcer;
    private final RecentRoots recent = new RecentRoots();
    private final ReconciliationPace pace = new ReconciliationPace();
    private final GossipLead gossip = new GossipLead();
    private final RecentGrowth growth = new RecentGrowth();

    /** Peers whose last roots differed, and have not been looked into. */
    private final Map<NodeId, Peer> unexplained = new LinkedHashMap<>();

    private final List<Reconciliation> running = new ArrayList<>();
    private long dueMillis = Long.MIN_VALUE;
    private long seenChanges;
    private long seenCycle;

    public RootExchange(
            Catalogue catalogue,
            RecordIntake intake,
            Sessions sessions,
            Limits limits,
            Timing timing,
            TimeOfDay time,
            AnchorChain cycles,
            SourceRanking ranking,
            RandomGenerator random) {
        this.parts = new Reconciliation.Parts(
                catalogue, intake, sessions, limits, timing, new ProofAllowance(limits), new Sources(), this);
        this.time = time;
        this.cycles = cycles;
        this.ranking = ranking;
        this.random = random;
        this.announcer = new RootAnnouncer(timing, random, growth);
    }

    private static final class Peer {
        @Nullable
        RootsFrame roots;

        long heardAtMillis;

        /** When its manifests or receipts last changed, as far as its roots tell. */
        long changedAtMillis;

        boolean differs;
        long differsSinceMillis;
        long notBeforeMillis = Long.MIN_VALUE;
        long pauseMillis;
        boolean reconciling;
        boolean agreed;

        /** The peer has sent this number of records with its last roots. The value is 0 if the peer has sent no number. */
        long size;

        /** A SIZE frame comes before its ROOTS frame, and its number waits here until then. */
        long sizeOfNextRoots;

        /** Reconciliations in a row that found nothing to take. */
        int vain;

        /** Its roots when the last one began. */
        @Nullable
        RootsFrame askedAbout;

        /** Where the next one continues, if the last one has run out of requests. */
        Bookmarks bookmarks = Bookmarks.start(false);

        /** What there was before the last one. */
        @Nullable
        Situation before;

        /** The same where another one would find nothing either. */
        @Nullable
        Situation settled;
    }

    /** As long as it stands, a peer has nothing for this node that it did not have the last time. */
    private record Situation(
            Bytes32 ourManifests, Bytes32 ourReceipts, Bytes32 manifests, Bytes32 receipts, long forgotten) {}

    private Situation situation(RootsFrame theirs) {
        RootsFrame ours = ours();
        return new Situation(
                ours.manifests(),
                ours.receipts(),
                theirs.manifests(),
                theirs.receipts(),
                parts.intake().declined().forgotten());
    }

    void linkUp(NodeId peer, long nowMillis, Effects<StateEffect> out) {
        peers.computeIfAbsent(peer, p -> new Peer());
        wakeIfFewPeers();
        announcer.linkUp(peer, ours(), nowMillis, out);
    }

    void linkDown(NodeId peer) {
        announcer.linkDown(peer);
        peers.remove(peer);
        unexplained.remove(peer);
        wakeIfFewPeers();
    }

    void linksLost() {
        announcer.linksLost();
        peers.clear();
        unexplained.clear();
    }

    private void wakeIfFewPeers() {
        if (!announcer.hasManyPeers()) {
            wake();
        }
    }

    private void wake() {
        dueMillis = Long.MIN_VALUE;
    }

    /** When {@link #tick} has something to do. */
    public long dueMillis() {
        return seenChanges == changes() && seenCycle == cycles.current() ? dueMillis : Long.MIN_VALUE;
    }

    private long changes() {
        return parts.catalogue().changes() + parts.intake().declined().forgotten();
    }

    /** Notes that gossip has brought a record of a tree. */
    public void gossiped(RecordIntake.Result result, long nowMillis) {
        if (result == RecordIntake.Result.NEW) {
            gossip.gossiped(nowMillis);
        } else if (result == RecordIntake.Result.KNOWN) {
            gossip.overtaken(nowMillis);
        }
    }

    boolean isLinked(NodeId peer) {
        return peers.containsKey(peer);
    }

    public void frame(NodeId from, int message, byte[] payload, long nowMillis, Effects<StateEffect> out) {
        Peer peer = peers.get(from);
        if (peer != null && message == SizeFrame.MESSAGE) {
            switch (SizeFrame.decode(payload)) {
                case Decoded.Ok<SizeFrame>(SizeFrame size) -> peer.sizeOfNextRoots = size.records();
                case Decoded.Refused<SizeFrame>(String code, String ignored) -> out.add(new Refused(code));
            }
            return;
        }
        if (peer == null || message != RootsFrame.MESSAGE) {
            out.add(new Refused(peer == null ? "not-linked" : "unknown-message"));
            return;
        }
        if (peer.roots != null && nowMillis - peer.heardAtMillis < LEAST_GAP_MILLIS) {
            out.add(new Refused("roots-too-often"));
            return;
        }
        switch (RootsFrame.decode(payload)) {
            case Decoded.Ok<RootsFrame>(RootsFrame roots) -> hear(from, peer, roots, nowMillis, out);
            case Decoded.Refused<RootsFrame>(String code, String ignored) -> {
                out.add(new Refused(code));
                out.add(new Penalise(from, "state-" + code, 5));
            }
        }
    }

    private void hear(NodeId from, Peer peer, RootsFrame roots, long nowMillis, Effects<StateEffect> out) {
        boolean agreedBefore = peer.agreed;
        if (peer.roots == null || !peer.roots.sharesWith(roots)) {
            peer.changedAtMillis = nowMillis;
        }
        peer.roots = roots;
        peer.size = peer.sizeOfNextRoots;
        peer.sizeOfNextRoots = 0;
        peer.heardAtMillis = nowMillis;
        if (Math.abs(roots.cycle() - cycles.current()) <= 1
                && !cycles.mayBeBehind()
                && !roots.receipts().equals(ours().receipts())) {
            parts.catalogue().receipts().dropPostdated(cycles.current(), MAX_POSTDATED);
        }
        RootsFrame ours = ours();
        if (announcer.hasManyPeers()) {
            peer.differs = unexplained.containsKey(from);
            announcer.answer(from, ours, roots.sharesWith(ours), nowMillis, out);
        }
        settle(peer, ours, nowMillis);
        if (peer.agreed || Math.abs(roots.cycle() - ours.cycle()) > 1) {
            unexplained.remove(from);
            wakeIfFewPeers();
        } else {
            unexplained.put(from, peer);
            wake();
        }
        if (peer.agreed != agreedBefore) {
            out.add(new Notify(
                    peer.agreed ? "roots-agree" : "roots-differ",
                    Map.of("peer", from.onionAddress().text()),
                    Notify.Trace.OPEN));
        }
    }

    /** Compares with what the peer last said; remembers since when it differs. */
    private static void settle(Peer peer, RootsFrame ours, long nowMillis) {
        RootsFrame theirs = peer.roots;
        boolean agrees = theirs != null && theirs.sharesWith(ours);
        if (agrees) {
            peer.pauseMillis = 0;
        } else if (!peer.differs) {
            peer.differsSinceMillis = nowMillis;
        }
        peer.differs = !agrees;
        peer.agreed = agrees;
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis < dueMillis()) {
            return;
        }
        seenChanges = changes();
        seenCycle = cycles.current();
        RootsFrame ours = ours();
        recent.update(ours);
        noteSize(nowMillis);
        Map<NodeId, Peer> compared = announcer.hasManyPeers() ? unexplained : peers;
        compared.values().forEach(peer -> settle(peer, ours, nowMillis));
        unexplained.values().removeIf(peer -> !mayHaveMore(peer));
        dueMillis = announcer.tick(ours, peer -> Objects.requireNonNull(peers.get(peer)).agreed, nowMillis, out);
        for (NodeId id : compared.size() > 1 ? ranking.orderPeers(compared.keySet()) : compared.keySet()) {
            Peer peer = Objects.requireNonNull(compared.get(id));
            long atMillis = reconcileAtMillis(peer);
            if (atMillis <= nowMillis) {
                reconcile(id, peer, nowMillis, out);
            } else {
                dueMillis = Math.min(dueMillis, atMillis);
            }
        }
    }

    private void noteSize(long nowMillis) {
        Catalogue catalogue = parts.catalogue();
        growth.update(
                (long) catalogue.tree(Tree.MANIFESTS).size()
                        + catalogue.tree(Tree.RECEIPTS).size(),
                nowMillis);
    }

    /** By sketches, and by a walk when they found nothing: that finds whatever there is. */
    private void reconcile(NodeId id, Peer peer, long nowMillis, Effects<StateEffect> out) {
        RootsFrame theirs = Objects.requireNonNull(peer.roots);
        boolean growing =
                peer.askedAbout != null && !peer.askedAbout.manifests().equals(theirs.manifests());
        peer.reconciling = true;
        peer.askedAbout = theirs;
        if (announcer.hasManyPeers()) {
            pace.begun(nowMillis);
        }
        peer.before = situation(theirs);
        SketchKey key = peer.vain % 2 == 0 ? new SketchKey(random.nextLong(), random.nextLong()) : null;
        // Two sources begin at opposite ends of a tree, and so each supplies its own part until they meet.
        Bookmarks from = peer.bookmarks.isAtStart()
                ? Bookmarks.start(2
                                * running.stream()
                                        .filter(Reconciliation::isDescending)
                                        .count()
                        < running.size())
                : peer.bookmarks;
        peer.bookmarks = Bookmarks.start(false);
        Reconciliation begun =
                new Reconciliation(id, parts, new Reconciliation.Plan(theirs, growing, from, key), nowMillis);
        running.add(begun);
        begun.start(out);
    }

    /** Verdicts are dropped if their reconciliation has ended meanwhile. */
    public void verified(StateInput.Verified verdicts, long nowMillis, Effects<StateEffect> out) {
        running.stream()
                .filter(it -> it.session() == verdicts.session())
                .findFirst()
                .ifPresent(it -> it.verified(verdicts, nowMillis, out));
    }

    private boolean mayHaveMore(Peer peer) {
        RootsFrame theirs = peer.roots;
        return theirs != null
                && !peer.agreed
                && !recent.contains(theirs, cycles.current())
                && !situation(theirs).equals(peer.settled);
    }

    private long reconcileAtMillis(Peer peer) {
        if (peer.reconciling || running.size() >= parts.limits().maxReconciliations() || !mayHaveMore(peer)) {
            return Long.MAX_VALUE;
        }
        long atMillis = peer.differsSinceMillis + parts.timing().reconcileDelayMillis();
        long afterGossipMillis = gossip.notBeforeMillis(parts.timing().reconcileDelayMillis());
        if (announcer.hasManyPeers()) {
            if (peer.size > 0 && peer.size - growth.size() <= GossipLead.FAR_AHEAD) {
                long patientMillis = gossip.notBeforeNearPeerMillis(peer.differsSinceMillis, peer.size < growth.size());
                return Math.max(Math.max(patientMillis, pace.notBeforeMillis()), peer.notBeforeMillis);
            }
            atMillis = Math.max(atMillis + parts.timing().rootsChangedMillis(), pace.notBeforeMillis());
            afterGossipMillis = Math.max(afterGossipMillis, gossip.notBeforeAmongManyMillis());
        } else if (Objects.requireNonNull(peer.roots).cycle() != cycles.current()) {
            return Long.MAX_VALUE;
        }
        // Gossip is far behind a peer whose roots still differ long after their last change. Many peers announce
        // rarely, so only a repeated announcement shows that there.
        long stillAtMillis = peer.changedAtMillis + GossipLead.FIRST_PAUSE_MILLIS;
        boolean asked = peer.askedAbout != null && peer.askedAbout.sharesWith(Objects.requireNonNull(peer.roots));
        if (!asked && (!announcer.hasManyPeers() || peer.heardAtMillis >= stillAtMillis)) {
            afterGossipMillis = Math.min(afterGossipMillis, stillAtMillis);
        }
        atMillis = Math.max(atMillis, afterGossipMillis);
        return Math.max(atMillis, peer.notBeforeMillis);
    }

    /** The peer waits with the others, if there is a reason to ask it again. */
    private void ended(NodeId id, Peer peer, boolean again) {
        peer.reconciling = false;
        if (unexplained.remove(id) != null && (again || !Objects.equals(peer.roots, peer.askedAbout))) {
            unexplained.put(id, peer);
        }
    }

    @Override
    public void reconciled(
            Reconciliation done, Reconciliation.Outcome outcome, long nowMillis, Effects<StateEffect> out) {
        NodeId from = done.peer();
        int learned = outcome.learned();
        running.remove(done);
        wake();
        pace.ended(learned);
        gossip.reconciled(learned, nowMillis);
        out.add(new Counted(Happening.RECONCILED, 1));
        out.add(new Counted(Happening.RECORD_RECONCILED, learned));
        Peer peer = peers.get(from);
        if (peer != null) {
            boolean unfinished = !outcome.next().isAtStart();
            ended(from, peer, learned > 0 || unfinished);
            peer.bookmarks = outcome.next();
            peer.vain = learned > 0 ? 0 : peer.vain + 1;
            peer.settled = peer.vain >= 2 && outcome.whole() ? peer.before : null;
            long least = parts.timing().reconcileRetryMillis();
            long longest = unfinished ? LONGEST_PAUSE_MILLIS : LONGEST_VAIN_PAUSE_MILLIS;
            peer.pauseMillis =
                    learned > 0 ? least : new Backoff(least, Math.max(least, longest)).after(peer.pauseMillis);
            peer.notBeforeMillis = nowMillis + jittered(peer.pauseMillis);
        }
        if (learned > 0) {
            announcer.learned();
            if (peer != null && announcer.hasManyPeers()) {
                // That peer may be waiting for this node to catch up, before it asks for what it lacks itself.
                noteSize(nowMillis);
                announcer.answer(from, ours(), false, nowMillis, out);
            }
            out.add(new Notify(
                    "reconciled",
                    Map.of("peer", from.onionAddress().text(), "records", Integer.toString(learned)),
                    Notify.Trace.OPEN));
        }
    }

    @Override
    public void failed(Reconciliation done, long nowMillis, Effects<StateEffect> out) {
        NodeId from = done.peer();
        running.remove(done);
        wake();
        gossip.reconciled(0, nowMillis);
        out.add(new Counted(Happening.RECONCILE_FAILED, 1));
        Peer peer = peers.get(from);
        if (peer != null) {
            ended(from, peer, peer.pauseMillis < LONGEST_VAIN_PAUSE_MILLIS);
            peer.pauseMillis =
                    new Backoff(parts.timing().reconcileRetryMillis(), LONGEST_PAUSE_MILLIS).after(peer.pauseMillis);
            peer.notBeforeMillis = nowMillis + jittered(peer.pauseMillis);
        }
    }

    public List<PeerRoots> heard() {
        return peers.entrySet().stream()
                .filter(entry -> entry.getValue().roots != null)
                .map(entry -> new PeerRoots(
                        entry.getKey(),
                        Objects.requireNonNull(entry.getValue().roots),
                        Objects.requireNonNull(entry.getValue().roots).sharesWith(ours())
                                || (announcer.hasManyPeers() && entry.getValue().agreed),
                        time.of(entry.getValue().heardAtMillis)))
                .toList();
    }

    public RootsFrame ours() {
        return parts.catalogue().roots(cycles.current());
    }

    private long jittered(long millis) {
        return millis * 4 / 5 + random.nextLong(Math.max(1, millis * 2 / 5));
    }
}
