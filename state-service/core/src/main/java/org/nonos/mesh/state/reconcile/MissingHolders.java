package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.remote.Inquiry;
import org.nonos.mesh.state.remote.Sessions;

/**
 * Asks for the holder records that gossip has dropped although it brought their manifests. Holder records are in no tree, so the roots
 * agree without them, and no reconciliation would begin.
 */
public final class MissingHolders {
    private static final int REQUESTS_PER_ROUND = 8;
    private static final long TIMEOUT_MILLIS = 20_000;

    /** Anybody can sign manifests that nobody offers, so the pause grows while rounds bring nothing. */
    private static final Backoff VAIN_ROUNDS = new Backoff(2_000, 120_000);

    private final NodeId self;
    private final Catalogue catalogue;
    private final RecordIntake intake;
    private final Sessions sessions;
    private final Set<NodeId> linked;
    private final RandomGenerator random;
    private long nextRoundMillis = Long.MIN_VALUE;
    private int vainRounds;
    private long gossipedMillis = Long.MIN_VALUE / 2;

    /** @param linked a live view of the linked peers */
    public MissingHolders(
            NodeId self,
            Catalogue catalogue,
            RecordIntake intake,
            Sessions sessions,
            Set<NodeId> linked,
            RandomGenerator random) {
        this.self = self;
        this.catalogue = catalogue;
        this.intake = intake;
        this.sessions = sessions;
        this.linked = linked;
        this.random = random;
    }

    /** Notes that gossip has brought a new manifest or holder record. */
    public void gossiped(long nowMillis) {
        gossipedMillis = nowMillis;
    }

    /** Returns when {@link #tick} has something to do. */
    public long dueMillis() {
        long dueMillis = Math.max(nextRoundMillis, intake.holderless().dueMillis());
        if (linked.isEmpty() || dueMillis == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        if (linked.size() < RootAnnouncer.MANY_PEERS) {
            return dueMillis;
        }
        // In a large mesh the circuit makes relays dial, and a slow gossip probably has the record under way.
        return Math.clamp(
                gossipedMillis + GossipLead.PATIENT_GAP_MILLIS, dueMillis, dueMillis + GossipLead.PATIENT_PAUSE_MILLIS);
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis < dueMillis()) {
            return;
        }
        int perRequest = Records.HOLDERS.most();
        List<Bytes32> due = intake.holderless().takeDue(REQUESTS_PER_ROUND * perRequest, nowMillis).stream()
                .filter(catalogue.manifests()::contains)
                .toList();
        if (due.isEmpty()) {
            return;
        }
        List<StreamMessage> requests = new ArrayList<>();
        for (int from = 0; from < due.size(); from += perRequest) {
            List<Bytes32> ids = due.subList(from, Math.min(due.size(), from + perRequest));
            requests.add(new StreamMessage.GetRecords(requests.size() + 1, Records.HOLDERS, ids));
        }
        NodeId source = sourceFor(due.get(random.nextInt(due.size())));
        nextRoundMillis = Long.MAX_VALUE;
        new Inquiry(sessions, requests, nowMillis + TIMEOUT_MILLIS, (replies, effects) -> {
                    boolean learned = take(source, replies, effects);
                    nextRoundMillis = nowMillis + (learned ? 0 : VAIN_ROUNDS.pauseMillis(vainRounds));
                    vainRounds = learned ? 0 : vainRounds + 1;
                })
                .start(source, out);
    }

    /** Linked peers take turns with the publisher, because they may lack the record themselves. */
    private NodeId sourceFor(Bytes32 capsuleId) {
        return Optional.ofNullable(catalogue.manifests().get(capsuleId))
                .map(stored -> stored.manifest().description().publisher())
                .filter(publisher -> vainRounds % 2 == 1 && !publisher.equals(self))
                .orElseGet(() -> List.copyOf(linked).get(random.nextInt(linked.size())));
    }

    /** Returns whether the replies were honest and brought something new. */
    private boolean take(NodeId source, List<StreamMessage> replies, Effects<StateEffect> out) {
        boolean learned = false;
        for (StreamMessage message : replies) {
            if (message instanceof StreamMessage.RecordsReply reply && reply.records() == Records.HOLDERS) {
                for (byte[] record : reply.encoded()) {
                    RecordIntake.Result result = intake.holder(record, out);
                    if (result == RecordIntake.Result.FALSE) {
                        out.add(new StateEffect.Observe(source, StateEffect.Behaviour.FALSE_CONTENT, "forged-holder"));
                        return false;
                    }
                    learned |= result == RecordIntake.Result.NEW;
                }
            }
        }
        return learned;
    }
}
