package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Whom to dial. A node wants {@code targetLinks} links and dials until it has them, spreading over introducers: of those
 * it could dial it takes one whose introducer gave it the fewest of its links. Of two nodes that hear each other, the one
 * with the lower id dials at once and the other gives it 1.5 s.
 *
 * <p>With enough links it still probes one node now and then, so that halves of a healed network grow together: in a small
 * mesh any node, up to twice the target; in a large one only a node that it misses.
 */
final class DialPlanner {

    static final int MAX_PENDING = 4;
    static final long DIAL_TIMEOUT_MILLIS = 20_000;
    static final long GRACE_MILLIS = 1_500;

    static final long SHORT_LINK_MILLIS = 10_000;
    static final long PROBE_MILLIS = 60_000;
    static final long LARGE_MESH_PROBE_MILLIS = 300_000;

    /** Between two dials to nodes that have failed again and again, of which a large mesh has hundreds. */
    static final long HOPELESS_GAP_MILLIS = 30_000;

    /** Links of its own choice that a node has, however many nodes have dialled it. */
    static final int MIN_CHOSEN_LINKS = 2;

    /** Lost links that a node restores beyond its target, so that a healed mesh does not hang on its first bridge. */
    static final int MAX_RESTORED_LINKS = 2;

    /** A standing link. */
    record Link(long sinceMillis, String host, boolean inbound, List<String> endpoints, String bucket) {}

    /**
     * A node that could be dialled, and whose introduction it was.
     *
     * @param unheard no peer has brought a record of it that still holds
     * @param preferred it stands for a verified network, or for the local one
     */
    record Candidate(NodeId node, String bucket, boolean unheard, boolean onlyInOverlay, boolean preferred) {

        Candidate(NodeId node, String bucket, boolean unheard, boolean onlyInOverlay) {
            this(node, bucket, unheard, onlyInOverlay, false);
        }

        Candidate(NodeId node, String bucket, boolean unheard) {
            this(node, bucket, unheard, false);
        }
    }

    private record Pending(long untilMillis, String bucket, boolean probe, boolean inOverlay) {}

    private final int targetLinks;
    private final RandomGenerator random;
    private final Periodic probes = new Periodic(PROBE_MILLIS, LARGE_MESH_PROBE_MILLIS);
    private final Map<NodeId, Link> links = new LinkedHashMap<>();
    private final Map<NodeId, Pending> pending = new HashMap<>();
    private final Map<NodeId, DialHistory> histories = new HashMap<>();
    private final Set<NodeId> invited = new HashSet<>();

    /** Of these, those that get a single dial. */
    private final Set<NodeId> once = new HashSet<>();

    /** Of the links, those that were planned here, and of these the probes. */
    private final Set<NodeId> chosenLinks = new HashSet<>();

    private final Set<NodeId> probedLinks = new HashSet<>();
    /** Whose {@link DialHistory#loss} may be one. */
    private final Set<NodeId> lost = new LinkedHashSet<>();

    private long hopelessNotBeforeMillis = Long.MIN_VALUE;
    private long nextEligibleMillis = Long.MAX_VALUE;
    private boolean hopeful;

    DialPlanner(int targetLinks, RandomGenerator random) {
        this.targetLinks = targetLinks;
        this.random = random;
    }

    Set<NodeId> linked() {
        return links.keySet();
    }

    @Nullable
    Link link(NodeId peer) {
        return links.get(peer);
    }

    Iterable<Link> links() {
        return links.values();
    }

    int linkCount() {
        return links.size();
    }

    int pendingCount() {
        return pending.size();
    }

    boolean isChosen(NodeId peer) {
        return chosenLinks.contains(peer);
    }

    boolean isProbed(NodeId peer) {
        return probedLinks.contains(peer);
    }

    private DialHistory history(NodeId node) {
        return histories.computeIfAbsent(node, _ -> new DialHistory());
    }

    void learnt(NodeId self, NodeId node, long nowMillis) {
        history(node).allowAt(self.compareTo(node) < 0 ? nowMillis : nowMillis + GRACE_MILLIS);
        heard(node);
    }

    void heard(NodeId node) {
        history(node).heard();
    }

    /** The operator asked for it: dial whether or not there are links enough. */
    void wanted(NodeId node, long nowMillis) {
        history(node).forgive();
        history(node).allowAt(nowMillis);
        invited.add(node);
        once.remove(node);
    }

    /** One dial, ahead of the others. */
    void once(NodeId node, long nowMillis) {
        history(node).allowAt(nowMillis);
        if (invited.add(node)) {
            once.add(node);
        }
    }

    /** What has failed with it so far no longer counts. */
    void retry(NodeId node, long nowMillis) {
        DialHistory history = histories.get(node);
        if (history != null) {
            history.forgive();
            history.allowAt(nowMillis);
        }
    }

    void retryAll(long nowMillis) {
        histories.keySet().forEach(node -> retry(node, nowMillis));
    }

    boolean isInvited(NodeId node) {
        return invited.contains(node);
    }

    boolean isPending(NodeId node) {
        return pending.containsKey(node);
    }

    void forget(NodeId node) {
        histories.remove(node);
        lost.remove(node);
        invited.remove(node);
        once.remove(node);
    }

    void up(NodeId peer, Link link) {
        Pending dialled = pending.remove(peer);
        if (dialled != null) {
            chosenLinks.add(peer);
            hopelessNotBeforeMillis = Long.MIN_VALUE;
            if (dialled.probe()) {
                probedLinks.add(peer);
            }
        }
        links.put(peer, link);
        invited.remove(peer);
        once.remove(peer);
        history(peer).linked();
    }

    void down(NodeId peer, long nowMillis) {
        Link link = links.remove(peer);
        if (link == null) {
            return;
        }
        DialHistory history = history(peer);
        if (nowMillis - link.sinceMillis() >= SHORT_LINK_MILLIS) {
            history.forgive();
        }
        history.backOff(nowMillis, random);
        probedLinks.remove(peer);
        if (chosenLinks.remove(peer)) {
            history.lost();
            lost.add(peer);
        }
    }

    void failed(NodeId peer, long nowMillis) {
        if (pending.remove(peer) != null && histories.containsKey(peer)) {
            history(peer).backOff(nowMillis, random);
        }
    }

    /** The gateway went: its links and dials are gone, and nobody is to blame. */
    void clear() {
        links.clear();
        chosenLinks.clear();
        probedLinks.clear();
        pending.clear();
    }

    /**
     * Nodes to dial now. Answers also {@link #nextMillis} and {@link #isSettled}.
     *
     * @param candidates asked only when a dial is wanted
     */
    List<NodeId> plan(long nowMillis, boolean largeMesh, Supplier<List<Candidate>> candidates) {
        expirePending(nowMillis);
        nextEligibleMillis = Long.MAX_VALUE;
        hopeful = !pending.isEmpty();
        boolean probe = probes.due(nowMillis, largeMesh) && !lacksLinks();
        boolean invitation = isInvitationDue(nowMillis);
        if (pending.size() >= MAX_PENDING || !(lacksLinks() || probe || invitation)) {
            return List.of();
        }
        List<NodeId> chosen = new ArrayList<>();
        List<Candidate> eligible = eligible(candidates.get(), nowMillis, chosen);
        fill(eligible, largeMesh, nowMillis, chosen);
        if (probe && pending.size() < MAX_PENDING) {
            List<Candidate> wanted = largeMesh ? missed(eligible) : eligible;
            if (!wanted.isEmpty() && (largeMesh || links.size() + pending.size() < 2 * targetLinks)) {
                // Evenly: by introducers, the same dead node could be the best one every time.
                begin(
                        largeMesh ? wanted.get(random.nextInt(wanted.size())) : takeBest(wanted),
                        largeMesh,
                        nowMillis,
                        chosen);
            }
        }
        return List.copyOf(chosen);
    }

    /** Whether a plan in a large mesh may choose any node, and not only one that is {@link #sought} or unheard. */
    boolean takesAny() {
        return lacksLinks() || lacksChosenLinks();
    }

    /** Those that have invited this node, and those whose links it has lost. */
    Set<NodeId> sought() {
        lost.removeIf(node -> history(node).loss() == DialHistory.Loss.NONE);
        Set<NodeId> sought = new LinkedHashSet<>(lost);
        sought.addAll(invited);
        return sought;
    }

    private boolean lacksChosenLinks() {
        return chosenLinks.size() < Math.min(MIN_CHOSEN_LINKS, targetLinks);
    }

    private boolean lacksLinks() {
        return links.size() + pending.size() < targetLinks;
    }

    private boolean isInvitationDue(long nowMillis) {
        boolean due = false;
        for (NodeId node : invited) {
            due |= !pending.containsKey(node) && hasCome(history(node).notBeforeMillis(), nowMillis);
        }
        return due;
    }

    /** If it has not, there is another plan then. */
    private boolean hasCome(long atMillis, long nowMillis) {
        if (atMillis > nowMillis) {
            nextEligibleMillis = Math.min(nextEligibleMillis, atMillis);
        }
        return atMillis <= nowMillis;
    }

    /** Those that may be dialled now; who has invited this node is dialled at once. */
    private List<Candidate> eligible(List<Candidate> candidates, long nowMillis, List<NodeId> chosen) {
        List<Candidate> eligible = new ArrayList<>();
        for (Candidate candidate : candidates) {
            if (links.containsKey(candidate.node) || pending.containsKey(candidate.node)) {
                continue;
            }
            DialHistory history = history(candidate.node);
            hopeful |= !history.isHopeless();
            if (!hasCome(history.notBeforeMillis(), nowMillis)) {
                continue;
            }
            if (invited.contains(candidate.node) && pending.size() < MAX_PENDING) {
                begin(candidate, false, nowMillis, chosen);
            } else {
                eligible.add(candidate);
            }
        }
        return eligible;
    }

    private void fill(List<Candidate> eligible, boolean largeMesh, long nowMillis, List<NodeId> chosen) {
        while (lacksLinks() && pending.size() < MAX_PENDING) {
            if (largeMesh && !hasCome(hopelessNotBeforeMillis, nowMillis)) {
                eligible.removeIf(candidate -> history(candidate.node).isHopeless());
            }
            if (eligible.isEmpty()) {
                return;
            }
            Candidate best = takeBest(eligible);
            if (history(best.node).isHopeless()) {
                hopelessNotBeforeMillis = nowMillis + HOPELESS_GAP_MILLIS;
            }
            begin(best, false, nowMillis, chosen);
        }
    }

    /** Whom a probe is worth in a large mesh. */
    private List<Candidate> missed(List<Candidate> eligible) {
        if (lacksChosenLinks()) {
            List<Candidate> preferred =
                    eligible.stream().filter(Candidate::preferred).toList();
            return preferred.isEmpty() ? eligible : preferred;
        }
        List<Candidate> unheard = new ArrayList<>();
        List<Candidate> back = new ArrayList<>();
        for (Candidate candidate : eligible) {
            DialHistory.Loss loss = history(candidate.node).loss();
            if (candidate.unheard || loss == DialHistory.Loss.UNHEARD) {
                unheard.add(candidate);
            } else if (loss == DialHistory.Loss.HEARD_AGAIN) {
                back.add(candidate);
            }
        }
        if (!back.isEmpty() && probedLinks.size() < MAX_RESTORED_LINKS) {
            return back;
        }
        return probedLinks.size() < targetLinks ? unheard : List.of();
    }

    private void begin(Candidate candidate, boolean probe, long nowMillis, List<NodeId> chosen) {
        pending.put(
                candidate.node,
                new Pending(nowMillis + DIAL_TIMEOUT_MILLIS, candidate.bucket, probe, candidate.onlyInOverlay));
        chosen.add(candidate.node);
        if (once.remove(candidate.node)) {
            invited.remove(candidate.node);
        }
    }

    private Candidate takeBest(List<Candidate> eligible) {
        Map<String, Integer> used = new HashMap<>();
        links.values().forEach(link -> used.merge(link.bucket, 1, Integer::sum));
        pending.values().forEach(p -> used.merge(p.bucket, 1, Integer::sum));
        // An overlay's links are slow: beyond a third of the target they come only where no direct one can be had.
        boolean carriedEnough = links.values().stream()
                                .filter(link -> link.host.isEmpty())
                                .count()
                        + pending.values().stream().filter(Pending::inOverlay).count()
                >= targetLinks / 3;
        int best = 0;
        long bestRank = Long.MAX_VALUE;
        for (int i = 0; i < eligible.size(); i++) {
            Candidate candidate = eligible.get(i);

            DialHistory history = history(candidate.node);
            // The hopeless come last, and all alike: else a few dead nodes would take each of their rare turns.
            long rank = history.isHopeless()
                    ? 1L << 60
                    : (long) used.getOrDefault(candidate.bucket, 0) << 40 | (long) history.failures() << 32;
            rank |= carriedEnough && candidate.onlyInOverlay && !history.isHopeless() ? 1L << 59 : 0;
            rank |= candidate.preferred || history.isHopeless() ? 0 : 1L << 58;
            rank |= random.nextInt() & 0xffff_ffffL;
            if (rank < bestRank) {
                bestRank = rank;
                best = i;
            }
        }
        return eligible.remove(best);
    }

    private void expirePending(long nowMillis) {
        List<NodeId> over = pending.entrySet().stream()
                .filter(e -> e.getValue().untilMillis() <= nowMillis)
                .map(Map.Entry::getKey)
                .toList();
        over.forEach(peer -> failed(peer, nowMillis));
    }

    /** When {@link #plan} may have something to do again without further input. */
    long nextMillis(long nowMillis) {
        long next = probes.nextMillis(nowMillis);
        if (lacksLinks() || !invited.isEmpty()) {
            next = Math.min(next, nextEligibleMillis);
        }
        for (Pending p : pending.values()) {
            next = Math.min(next, p.untilMillis());
        }
        return next;
    }

    /** It has the links it wants, or all that it can hope for. A node without any link is not settled. */
    boolean isSettled() {
        return links.size() >= targetLinks || !links.isEmpty() && !hopeful;
    }
}
