package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Makes the evidence of linked nodes equal. Each side sends summaries; who sees a difference says what it holds of the
 * issuers that differ, and gets what it lacks. Both sides do so, and every exchange only adds, so they meet. In a
 * large mesh a node shows its root to one peer a round, and takes what that peer has. In a small one it tells each peer, ever
 * more rarely while they agree.
 */
final class Reconciler {

    /** An answer that has not come by then is not expected any more. */
    static final long ANSWER_MILLIS = 10_000;

    private final EvidenceSet evidence;
    private final TrustLimits limits;
    private final Pace pace;
    private final PeerSchedule schedule;
    private final RandomGenerator random;
    private final Map<NodeId, Peer> peers = new TreeMap<>();
    private long seenChanges;

    Reconciler(EvidenceSet evidence, TrustLimits limits, Pace pace, RandomGenerator random) {
        this.evidence = evidence;
        this.limits = limits;
        this.pace = pace;
        this.schedule = new PeerSchedule(pace, random);
        this.random = random;
    }

    /** What is known of one linked peer. */
    private static final class Peer {
        final TokenBucket frames;
        final TokenBucket questions;
        long summarisedAtMillis = Long.MIN_VALUE / 2;
        long pagedAtMillis = Long.MIN_VALUE / 2;
        /** The last pause between summaries, or 0 if the two have differed since. */
        long pauseMillis;

        @Nullable
        Bytes32 root;

        @Nullable
        NodeId pageFrom;

        Set<NodeId> asked = Set.of();
        long answerByMillis = Long.MIN_VALUE;

        Peer(int framesPerSecond) {
            this.frames = new TokenBucket(framesPerSecond, 4.0 * framesPerSecond, 0);
            // A quarter of what the peer admits: answers, and the peer's own questions, need their share too.
            this.questions = new TokenBucket(framesPerSecond / 4.0, framesPerSecond, 0);
        }
    }

    /** False when there are too many links to reconcile with all of them. */
    boolean linkUp(NodeId id, long nowMillis) {
        if (peers.size() >= limits.maxLinks() && !peers.containsKey(id)) {
            return false;
        }
        peers.put(id, new Peer(limits.framesPerSecond()));
        schedule.linkUp(id, nowMillis);
        if (pace.isSmall()) {
            schedule.planSoon(id, nowMillis);
        }
        return true;
    }

    void linkDown(NodeId id) {
        peers.remove(id);
        schedule.linkDown(id);
    }

    void clear() {
        peers.clear();
        schedule.clear();
    }

    /** Whether a frame of this peer may be looked at; false: it sends more than its share. */
    boolean admits(NodeId id, long nowMillis) {
        Peer peer = peers.get(id);
        return peer != null && peer.frames.take(nowMillis);
    }

    boolean isLinked(NodeId id) {
        return peers.containsKey(id);
    }

    Set<NodeId> linked() {
        return peers.keySet();
    }

    long nextMillis() {
        return hasNews() ? Long.MIN_VALUE : schedule.nextMillis();
    }

    private boolean hasNews() {
        return seenChanges != evidence.changes() && pace.isSmall();
    }

    void tick(long nowMillis, Step out) {
        if (hasNews()) {
            // One summary shows whether gossip has brought the change to everybody.
            seenChanges = evidence.changes();
            peers.keySet().forEach(id -> schedule.plan(id, nowMillis + Pace.jittered(pace.intervalMillis(), random)));
        }
        for (NodeId id : schedule.takeDue(nowMillis)) {
            Peer peer = Objects.requireNonNull(peers.get(id));
            peer.summarisedAtMillis = nowMillis;
            if (pace.isSmall()) {
                peer.pauseMillis = pace.quiet().after(peer.pauseMillis);
                schedule.plan(id, nowMillis + Pace.jittered(peer.pauseMillis, random));
                out.add(send(id, Objects.equals(evidence.root(), peer.root) ? rootOnly() : page(peer)));
            } else {
                out.add(send(id, rootOnly()));
            }
        }
    }

    /** @param rank what an issuer's place is worth: nothing is asked for that would find none */
    void onSummary(NodeId id, TrustMessage.Summary summary, ToDoubleFunction<NodeId> rank, long nowMillis, Step out) {
        Peer peer = peers.get(id);
        if (peer == null) {
            return;
        }
        peer.root = summary.root();
        if (summary.root().equals(evidence.root())) {
            return;
        }
        hurry(id, peer, nowMillis);
        if (summary.issuers().isEmpty()) {
            // The peer thought us equal, or it is our turn in its round. Told what we hold, it asks.
            if (evidence.size() > 0) {
                out.add(send(id, page(peer)));
            }
            return;
        }
        if (nowMillis < peer.answerByMillis) {
            return;
        }
        boolean unasked = nowMillis - peer.summarisedAtMillis >= ANSWER_MILLIS;
        if (unasked && !pace.isSmall() && evidence.size() > 0 && nowMillis - peer.pagedAtMillis >= pace.roundMillis()) {
            // A peer that keeps no rounds never asks for a page: it waits for one.
            peer.pagedAtMillis = nowMillis;
            out.add(send(id, page(peer)));
        }
        ask(id, peer, differing(summary, evidence.room(rank)), nowMillis, out);
    }

    private void hurry(NodeId id, Peer peer, long nowMillis) {
        if (pace.isSmall()) {
            peer.pauseMillis = 0;
            schedule.plan(id, nowMillis + pace.intervalMillis());
        }
    }

    /** From a random one on, so that all get their turn where one question does not hold them. */
    private List<NodeId> differing(TrustMessage.Summary summary, Predicate<NodeId> room) {
        List<NodeId> differing = new ArrayList<>();
        for (TrustMessage.IssuerDigest theirs : summary.issuers()) {
            if (!theirs.digest().equals(evidence.digestOf(theirs.issuer())) && room.test(theirs.issuer())) {
                differing.add(theirs.issuer());
            }
        }
        Collections.rotate(differing, random.nextInt(differing.size() + 1));
        return differing;
    }

    void onHave(NodeId id, TrustMessage.Have have, Step out) {
        List<byte[]> slots = new ArrayList<>();
        boolean more = false;
        for (TrustMessage.Holding holding : have.holdings()) {
            if (more) {
                break;
            }
            long[] theirs = holding.shortIds().clone();
            Arrays.sort(theirs);
            for (EvidenceSlot slot : evidence.of(holding.issuer())) {
                if (Arrays.binarySearch(theirs, shortId(have.salt(), slot)) < 0) {
                    if (slots.size() == limits.maxRecordsPerFrame()) {
                        more = true;
                        break;
                    }
                    slots.add(slot.encode());
                }
            }
        }
        out.add(send(id, new TrustMessage.Records(more, slots)));
    }

    /** The issuers whose evidence this peer was asked for; empty if nothing was asked. Each question has one answer. */
    Set<NodeId> takeAsked(NodeId id, long nowMillis) {
        Peer peer = peers.get(id);
        if (peer == null || nowMillis >= peer.answerByMillis) {
            return Set.of();
        }
        Set<NodeId> asked = peer.asked;
        peer.asked = Set.of();
        peer.answerByMillis = Long.MIN_VALUE;
        return asked;
    }

    /** Asks for the rest of an answer that brought something new. */
    void askAgain(NodeId id, Set<NodeId> asked, long nowMillis, Step out) {
        Peer peer = peers.get(id);
        if (peer != null) {
            ask(id, peer, asked, nowMillis, out);
            // The rate of questions may end this exchange early; the rest is not to wait for a round.
            schedule.plan(id, nowMillis + pace.intervalMillis());
        }
    }

    private void ask(NodeId id, Peer peer, Collection<NodeId> issuers, long nowMillis, Step out) {
        long salt = random.nextLong();
        int room = TrustMessage.MAX_HAVE_IDS;
        TreeMap<NodeId, TrustMessage.Holding> holdings = new TreeMap<>();
        for (NodeId issuer : issuers) {
            Collection<EvidenceSlot> held = evidence.of(issuer);
            if (holdings.size() == TrustMessage.MAX_HAVE_ISSUERS || held.size() > room) {
                break;
            }
            room -= held.size();
            holdings.put(issuer, new TrustMessage.Holding(issuer, shortIds(salt, held)));
        }
        if (holdings.isEmpty() || !peer.questions.take(nowMillis)) {
            return;
        }
        peer.asked = new LinkedHashSet<>(holdings.keySet());
        peer.answerByMillis = nowMillis + ANSWER_MILLIS;
        out.add(send(id, new TrustMessage.Have(salt, List.copyOf(holdings.values()))));
    }

    private TrustMessage.Summary rootOnly() {
        return new TrustMessage.Summary(evidence.root(), List.of());
    }

    /** All issuers; where one frame does not hold them, the next page each time. */
    private TrustMessage.Summary page(Peer peer) {
        NodeId first = peer.pageFrom == null ? new NodeId(Bytes32.ZERO) : peer.pageFrom;
        peer.pageFrom = null;
        List<TrustMessage.IssuerDigest> page = new ArrayList<>();
        for (Map.Entry<NodeId, IssuerEvidence> entry :
                evidence.issuersFrom(first).entrySet()) {
            if (page.size() == limits.maxSummaryIssuers()) {
                peer.pageFrom = entry.getKey();
                break;
            }
            page.add(new TrustMessage.IssuerDigest(
                    entry.getKey(), entry.getValue().digest()));
        }
        return new TrustMessage.Summary(evidence.root(), page);
    }

    private static long[] shortIds(long salt, Collection<EvidenceSlot> slots) {
        // Sorted as unsigned numbers, which is the order of their bytes; equal ones once.
        long[] ids = new long[slots.size()];
        int count = 0;
        for (EvidenceSlot slot : slots) {
            ids[count++] = shortId(salt, slot) ^ Long.MIN_VALUE;
        }
        Arrays.sort(ids);
        count = 0;
        for (long flipped : ids) {
            long id = flipped ^ Long.MIN_VALUE;
            if (count == 0 || ids[count - 1] != id) {
                ids[count++] = id;
            }
        }
        return Arrays.copyOf(ids, count);
    }

    private static long shortId(long salt, EvidenceSlot slot) {
        byte[] saltBytes = new ByteWriter(Long.BYTES).i64(salt).toArray();
        byte[] hash = Hashes.domain(
                        "evidence-short-id", saltBytes, slot.digest().toArray())
                .toArray();
        long id = 0;
        for (int i = 0; i < TrustMessage.SHORT_ID_BYTES; i++) {
            id = id << 8 | (hash[i] & 0xff);
        }
        return id;
    }

    static TrustEffect send(NodeId peer, TrustMessage message) {
        return new TrustEffect.Send(peer, message.number(), message.encode());
    }
}
