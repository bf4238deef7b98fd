package org.nonos.mesh.state.offer;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.OfferRecords;
import org.nonos.mesh.state.message.StreamMessage.OfferReply;
import org.nonos.mesh.state.message.StreamMessage.Offered;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.Taken;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.remote.Inquiry;
import org.nonos.mesh.state.remote.Sessions;

/**
 * Hands what this node says of a capsule to the capsule's storers, where gossip does not reach them: above radius 0. It offers to
 * three, and after each pause to two others, until two say that they had it already.
 */
public final class Handovers {

    private static final int FIRST_OFFERS = 3;
    private static final int WITNESSES = 2;
    private static final int MOST_ROUNDS = 8;
    private static final long FIRST_PAUSE_MILLIS = 10_000;
    private static final int MOST_INQUIRIES = 12;

    /** A capsule that finds no room is handed over with the next renewal of its holder record. */
    private static final int MOST_RUNNING = 4_096;

    private final NodeId self;
    private final Catalogue catalogue;
    private final Sessions sessions;

    private final RandomGenerator random;
    private final Map<Bytes32, Handover> running = new BoundedMap<>(MOST_RUNNING);

    private int inquiries;

    private static final class Handover {
        final Bytes32 capsuleId;
        final List<Offered> records;
        final Set<NodeId> answered = new HashSet<>();
        int rounds;
        int witnesses;
        long dueMillis = Long.MIN_VALUE;

        Handover(Bytes32 capsuleId, List<Offered> records, NodeId self) {
            this.capsuleId = capsuleId;
            this.records = records;
            answered.add(self);
        }
    }

    public Handovers(NodeId self, Catalogue catalogue, Sessions sessions, RandomGenerator random) {
        this.self = self;
        this.catalogue = catalogue;
        this.sessions = sessions;
        this.random = random;
    }

    /** The holder record goes first: without one, an old manifest is not kept. */
    public void holding(Holder offer) {
        Bytes32 capsuleId = offer.capsuleId();
        Optional.ofNullable(catalogue.manifest(capsuleId))
                .ifPresent(stored -> start(
                        capsuleId,
                        capsuleId,
                        new Offered(Records.HOLDERS, offer.encode()),
                        new Offered(Records.MANIFESTS, stored.manifest().encode())));
    }

    /** Alone: beside a holder record, an anonymous receipt would have a name. */
    public void receipt(ReceiptFacts receipt) {
        start(receipt.id(), receipt.capsuleId(), new Offered(Records.RECEIPTS, receipt.encoded()));
    }

    private void start(Bytes32 id, Bytes32 capsuleId, Offered... records) {
        if (catalogue.storers().radius() > 0) {
            running.put(id, new Handover(capsuleId, List.of(records), self));
        }
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        running.values().removeIf(handover -> handover.witnesses >= WITNESSES || handover.rounds >= MOST_ROUNDS);
        running.values().forEach(handover -> {
            if (nowMillis >= handover.dueMillis && inquiries < MOST_INQUIRIES) {
                offer(handover, nowMillis, out);
            }
        });
    }

    private void offer(Handover handover, long nowMillis, Effects<StateEffect> out) {
        int count = handover.rounds == 0 ? FIRST_OFFERS : WITNESSES;
        handover.dueMillis = nowMillis + (FIRST_PAUSE_MILLIS << handover.rounds);
        handover.rounds++;
        for (NodeId storer : catalogue.storers().draw(handover.capsuleId, handover.answered, count, random)) {
            inquiries++;
            new Inquiry(
                            sessions,
                            List.of(new OfferRecords(1, handover.records)),
                            nowMillis + FIRST_PAUSE_MILLIS,
                            (replies, _) -> ended(handover, storer, replies))
                    .start(storer, out);
        }
    }

    private void ended(Handover handover, NodeId storer, List<StreamMessage> replies) {
        inquiries--;
        if (!replies.isEmpty() && replies.getFirst() instanceof OfferReply(int _, List<Taken> outcomes)) {
            handover.answered.add(storer);
            boolean hadIt = outcomes.contains(Taken.KNOWN) && !outcomes.contains(Taken.NEW);
            handover.witnesses += hadIt && handover.rounds > 1 ? 1 : 0;
        }
    }

    public long dueMillis() {
        long dueMillis = Long.MAX_VALUE;
        for (Handover handover : running.values()) {
            dueMillis = Math.min(dueMillis, handover.dueMillis);
        }
        return dueMillis;
    }
}
