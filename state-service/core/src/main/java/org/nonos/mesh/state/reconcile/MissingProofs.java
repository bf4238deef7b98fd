package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.ProofIntake;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.remote.Inquiry;
import org.nonos.mesh.state.remote.Sessions;

/**
 * Asks for the attached proofs that gossip has not brought, for example during a partition. Reconciliation brings their manifests, but not
 * the proofs, which are in no tree. Only public records decide what is asked for and whom, so the requests reveal no reads.
 */
public final class MissingProofs {

    /** One proof a second takes about a hundredth of a core. */
    private static final int PROOFS_PER_ROUND = 8;

    private static final long ROUND_MILLIS = 8_000;
    private static final long TIMEOUT_MILLIS = 20_000;

    /** The pause after a failed attempt doubles up to about an hour. */
    private static final Backoff RETRIES = new Backoff(ROUND_MILLIS, 512 * ROUND_MILLIS);

    private record Retry(int attempts, long dueMillis) {}

    private final NodeId self;
    private final Catalogue catalogue;
    private final ProofIntake intake;
    private final Sessions sessions;
    private final Set<NodeId> linked;
    private final RandomGenerator random;
    private final Map<Bytes32, Retry> retries = new HashMap<>();
    private long nextRoundMillis = Long.MIN_VALUE;

    /** @param linked a live view of the linked peers */
    public MissingProofs(
            NodeId self,
            Catalogue catalogue,
            ProofIntake intake,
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

    /** Returns when {@link #tick} has something to do. */
    public long dueMillis() {
        return linked.isEmpty() || catalogue.proofs().lacking().isEmpty() ? Long.MAX_VALUE : nextRoundMillis;
    }

    /** Asks one node for the next few proofs, those of publishers with some trust first. */
    public void tick(long cycle, long nowMillis, Effects<StateEffect> out) {
        if (nowMillis < dueMillis()) {
            return;
        }
        nextRoundMillis = nowMillis + ROUND_MILLIS;
        Map<Bytes32, Manifest> lacking = catalogue.proofs().lacking();
        retries.keySet().retainAll(lacking.keySet());
        List<Manifest> due = lacking.values().stream()
                .filter(manifest -> retryOf(manifest).dueMillis() <= nowMillis)
                .sorted(Comparator.comparing((Manifest manifest) -> !catalogue
                                .established()
                                .hasTrust(manifest.description().publisher()))
                        .thenComparingLong(manifest -> retryOf(manifest).dueMillis()))
                .limit(PROOFS_PER_ROUND)
                .toList();
        if (!due.isEmpty()) {
            ask(sourceFor(due.get(random.nextInt(due.size())), cycle), due, nowMillis, out);
        }
    }

    /** A new manifest waits for one round, in which gossip usually brings its proof. */
    private Retry retryOf(Manifest manifest) {
        return retries.computeIfAbsent(manifest.capsuleId(), _ -> new Retry(0, nextRoundMillis));
    }

    /** Holders take turns with linked peers, which may lack the proof themselves. */
    private NodeId sourceFor(Manifest manifest, long cycle) {
        List<NodeId> holders = Stream.concat(
                        catalogue.holders().offering(manifest.capsuleId(), cycle).stream(),
                        Stream.of(manifest.description().publisher()))
                .filter(node -> !node.equals(self))
                .toList();
        List<NodeId> sources =
                retryOf(manifest).attempts() % 2 == 0 || holders.isEmpty() ? List.copyOf(linked) : holders;
        return sources.get(random.nextInt(sources.size()));
    }

    private void ask(NodeId source, List<Manifest> manifests, long nowMillis, Effects<StateEffect> out) {
        List<StreamMessage> requests = new ArrayList<>();
        for (Manifest manifest : manifests) {
            int attempts = retryOf(manifest).attempts();
            retries.put(manifest.capsuleId(), new Retry(attempts + 1, nowMillis + RETRIES.pauseMillis(attempts)));
            requests.add(new StreamMessage.GetAbout(
                    requests.size() + 1, StreamMessage.Records.RECEIPTS, manifest.capsuleId()));
        }
        new Inquiry(
                        sessions,
                        requests,
                        nowMillis + TIMEOUT_MILLIS,
                        (replies, effects) -> take(source, manifests, replies, effects))
                .start(source, out);
    }

    private void take(NodeId source, List<Manifest> asked, List<StreamMessage> replies, Effects<StateEffect> out) {
        for (StreamMessage message : replies) {
            if (message instanceof StreamMessage.RecordsReply reply
                    && reply.request() >= 1
                    && reply.request() <= asked.size()) {
                RecordIntake.Result result = intake.publicly(asked.get(reply.request() - 1), reply.encoded(), out);
                if (result == RecordIntake.Result.FALSE) {
                    out.add(new StateEffect.Observe(source, StateEffect.Behaviour.FALSE_CONTENT, "forged-receipt"));
                    return;
                }
                if (result == RecordIntake.Result.NEW) {
                    out.add(new StateEffect.Counted(StateEffect.Happening.PROOF_CAUGHT_UP, 1));
                }
            }
        }
    }
}
