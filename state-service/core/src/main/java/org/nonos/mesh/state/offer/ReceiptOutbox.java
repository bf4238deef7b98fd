package org.nonos.mesh.state.offer;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.OfferRecords;
import org.nonos.mesh.state.message.StreamMessage.OfferReply;
import org.nonos.mesh.state.message.StreamMessage.Offered;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.Taken;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.remote.Inquiry;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.remote.SourceRanking;

/**
 * This node's anonymous receipts, until the mesh has them. Each is offered over a circuit to another node, which gossips it. It
 * enters this node's public tables only when it comes back as any other receipt does, so no root, reply or announcement shows it first.
 */
public final class ReceiptOutbox {
    static final int MAX_RECEIPTS = 1_024;
    private static final int MAX_INQUIRIES = 4;
    private static final int MAX_NODES_PER_PASS = 32;
    private static final int STORERS_DRAWN = 8;
    private static final int WITNESSES = 2;
    private static final long RETRY_MILLIS = 500;
    private static final long SPREAD_MILLIS = 10_000;
    private static final long MAX_PAUSE_MILLIS = 600_000;
    /** After a start or an outage, routing needs time to learn of relays; and a receipt should not appear with its prover. */
    private static final long SETTLE_MILLIS = 30_000;

    private final NodeId self;
    private final Catalogue catalogue;
    private final Sessions sessions;
    private final SourceRanking ranking;
    private final Set<NodeId> linked;
    private final RandomGenerator random;
    private final NavigableMap<Bytes32, Waiting> waiting = new TreeMap<>();
    private int inquiries;

    private static final class Waiting {
        final ReceiptFacts receipt;
        final Set<NodeId> tried = new HashSet<>();
        int passes;
        int witnesses;
        boolean settles;
        long dueMillis = Long.MIN_VALUE;

        Waiting(ReceiptFacts receipt) {
            this.receipt = receipt;
        }

        long backOff(long millis) {
            return new Backoff(millis, MAX_PAUSE_MILLIS).pauseMillis(passes);
        }
    }

    /** @param linked a live view of the linked peers */
    public ReceiptOutbox(
            NodeId self,
            Catalogue catalogue,
            Sessions sessions,
            SourceRanking ranking,
            Set<NodeId> linked,
            RandomGenerator random) {
        this.self = self;
        this.catalogue = catalogue;
        this.sessions = sessions;
        this.ranking = ranking;
        this.linked = linked;
        this.random = random;
    }

    /** A row of {@link Tables#OUTBOX}. */
    public void restore(ReceiptFacts receipt) {
        waiting.computeIfAbsent(receipt.id(), _ -> new Waiting(receipt)).settles = true;
    }

    /** False if another statement has its slot, or the outbox is full. */
    boolean add(ReceiptFacts receipt, Effects<StateEffect> out) {
        if (waiting.containsKey(receipt.id()) || isPublic(receipt)) {
            return true;
        }
        if (catalogue.receipts().rivalOf(receipt) != null
                || waiting.values().stream()
                        .anyMatch(other -> other.receipt.slot().equals(receipt.slot()))) {
            out.add(new StateEffect.Refused("own-slot-taken"));
            return false;
        }
        if (waiting.size() >= MAX_RECEIPTS) {
            waiting.values().stream()
                    .filter(this::isDelivered)
                    .min(Comparator.comparingLong(it -> it.receipt.cycle()))
                    .ifPresent(oldest -> remove(oldest, out));
        }
        if (waiting.size() >= MAX_RECEIPTS) {
            out.add(new StateEffect.Refused("outbox-full"));
            return false;
        }
        waiting.put(receipt.id(), new Waiting(receipt));
        out.add(new StateEffect.Persist(
                List.of(Write.put(Tables.OUTBOX, receipt.id().toArray(), receipt.encoded()))));
        return true;
    }

    public void tick(long cycle, long nowMillis, Effects<StateEffect> out) {
        if (nowMillis < dueMillis()) {
            return;
        }
        List<Waiting> due = waiting.values().stream()
                .filter(it -> nowMillis >= it.dueMillis)
                .toList();
        for (Waiting next : due) {
            if (next.receipt.expiresCycle() < cycle || isPublic(next.receipt)) {
                remove(next, out);
            } else if (isDelivered(next)) {
                next.dueMillis = nowMillis + MAX_PAUSE_MILLIS;
            } else if (next.settles || linked.isEmpty()) {
                next.settles = linked.isEmpty();
                next.dueMillis = nowMillis + SETTLE_MILLIS + random.nextLong(SETTLE_MILLIS);
            } else if (inquiries < MAX_INQUIRIES) {
                offer(next, nowMillis, out);
            }
        }
    }

    private boolean isPublic(ReceiptFacts receipt) {
        return catalogue.receipts().holds(receipt);
    }

    /** A receipt that other nodes store never comes back. It stays here for the operator alone. */
    private boolean isDelivered(Waiting it) {
        return it.witnesses >= WITNESSES && !catalogue.keeps(it.receipt.capsuleId());
    }

    private void remove(Waiting it, Effects<StateEffect> out) {
        waiting.remove(it.receipt.id());
        out.add(new StateEffect.Persist(
                List.of(Write.delete(Tables.OUTBOX, it.receipt.id().toArray()))));
    }

    private void offer(Waiting it, long nowMillis, Effects<StateEffect> out) {
        if (catalogue.receipts().rivalOf(it.receipt) != null) {
            out.add(new StateEffect.Refused("own-slot-taken"));
            remove(it, out);
            return;
        }
        it.tried.add(self);
        List<NodeId> untried = ranking.order(untried(it));
        if (untried.isEmpty() || it.tried.size() > MAX_NODES_PER_PASS) {
            it.tried.clear();
            it.dueMillis = nowMillis + it.backOff(RETRY_MILLIS);
            it.passes++;
            return;
        }
        NodeId receiver = untried.getFirst();
        it.tried.add(receiver);
        it.dueMillis = Long.MAX_VALUE;
        inquiries++;
        new Inquiry(
                        sessions,
                        List.of(new OfferRecords(1, List.of(new Offered(Records.RECEIPTS, it.receipt.encoded())))),
                        nowMillis + Math.min(SETTLE_MILLIS, it.backOff(SPREAD_MILLIS)),
                        (replies, _) -> ended(it, replies, nowMillis))
                .onlyOver(way -> !way.relays().isEmpty() || knowsProver(receiver, it.receipt))
                .startOnLeg(receiver, Secrecy.HIDDEN, out);
    }

    /** A circuit without a relay names the prover, so it may lead only to the other member of a ring of two, who knows anyway. */
    private boolean knowsProver(NodeId receiver, ReceiptFacts receipt) {
        List<NodeId> ring = catalogue.rings().possibleProvers(receipt);
        return ring.size() == 2 && ring.contains(receiver);
    }

    /** A small mesh has no storers: there every node keeps everything. */
    private Collection<NodeId> untried(Waiting it) {
        if (!catalogue.storers().all().isEmpty()) {
            return catalogue.storers().draw(it.receipt.capsuleId(), it.tried, STORERS_DRAWN, random);
        }
        Set<NodeId> known = new TreeSet<>(linked);
        // Most scored nodes may be gone for good, so every second offer goes to one that is certainly there.
        if (it.tried.size() % 2 == 1 || it.tried.containsAll(linked)) {
            known.addAll(ranking.scoredNodes());
        }
        known.removeAll(it.tried);
        return known;
    }

    private void ended(Waiting it, List<StreamMessage> replies, long startedMillis) {
        inquiries--;
        Taken taken = !replies.isEmpty() && replies.getFirst() instanceof OfferReply reply
                ? reply.outcomes().getFirst()
                : Taken.LEFT;
        it.witnesses += taken == Taken.KNOWN ? 1 : 0;
        it.dueMillis = startedMillis + it.backOff(taken == Taken.LEFT ? RETRY_MILLIS : SPREAD_MILLIS);
    }

    /** When a tick next has something to do. */
    public long dueMillis() {
        long dueMillis = Long.MAX_VALUE;
        for (Waiting it : waiting.values()) {
            dueMillis = Math.min(dueMillis, it.dueMillis);
        }
        return dueMillis;
    }

    /** For the operator, never for another node. */
    public Optional<ReceiptFacts> get(Bytes32 id) {
        return Optional.ofNullable(waiting.get(id)).map(it -> it.receipt);
    }

    /** Those that are not public yet, in the order of their ids; for the operator. */
    public Stream<ReceiptFacts> after(Optional<Bytes32> id) {
        return id.map(last -> waiting.tailMap(last, false)).orElse(waiting).values().stream()
                .map(it -> it.receipt)
                .filter(receipt -> !isPublic(receipt));
    }
}
