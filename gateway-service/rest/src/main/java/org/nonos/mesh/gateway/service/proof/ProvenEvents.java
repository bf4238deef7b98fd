package org.nonos.mesh.gateway.service.proof;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.event.EventAttribute;
import org.nonos.mesh.admin.event.EventType;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.event.EventStatement;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.event.OperatorEventService;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.FetchProfile;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.ReceiptRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransferRequest;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.protocol.text.TypedId;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Passes only those events to a subscriber whose proof this node has verified. An event without the required proof is left out, and
 * one that the node cannot judge in time becomes a gap.
 */
public final class ProvenEvents {
    /** Events of these types can carry a proof. */
    public static final Set<EventType> TYPES =
            Set.of(EventType.OPERATOR_EVENT, EventType.RECEIPT_VERIFIED, EventType.CAPSULE_LEARNED);

    /** This counts from the event's arrival, so a flood of events whose capsules never come delays the others by no more. */
    private static final long WAIT_MILLIS = 30_000;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int AT_ONCE = 4;

    private final EvidenceGuard guard;
    private final List<String> names;
    private final boolean fetch;
    private final LongSupplier clock;

    /**
     * @param names are those of which a proof must have one
     * @param fetch lets the node download a capsule with such a proof, in order to read its first line
     */
    public ProvenEvents(EvidenceGuard guard, List<String> names, boolean fetch, LongSupplier clock) {
        ProofRequirement _ = RequirementGuard.parse(names);
        this.guard = guard;
        this.names = names;
        this.fetch = fetch;
        this.clock = clock;
    }

    public Flux<NodeEvent> among(Flux<NodeEvent> events) {
        return events.flatMapSequential(
                event -> event.is(EventType.GAP) ? Mono.just(event) : judged(event), AT_ONCE, 1);
    }

    private Mono<NodeEvent> judged(NodeEvent event) {
        // The second limit holds if the clock has been set back.
        Retry untilDecided = Retry.fixedDelay(WAIT_MILLIS / PAUSE.toMillis(), PAUSE)
                .filter(failure -> !isUnproven(failure) && clock.getAsLong() < event.atMillis() + WAIT_MILLIS);
        NodeEvent gap = new NodeEvent(
                event.id(),
                EventType.GAP.id(),
                event.atMillis(),
                Map.of(EventAttribute.TYPES.id(), event.type()),
                null);
        return Mono.defer(() -> check(event))
                .retryWhen(untilDecided)
                .map(_ -> event)
                .onErrorResume(failure -> isUnproven(failure) ? Mono.empty() : Mono.just(gap));
    }

    private static boolean isUnproven(Throwable failure) {
        return failure instanceof CallFailure refusal && refusal.code().equals(ErrorCodes.PROOF_REQUIRED);
    }

    /** Returns the capsule with the proof, or nothing if the event names none. */
    private Mono<?> check(NodeEvent event) {
        OperatorEventJson message = event.operatorEvent();
        if (message != null) {
            return checkMessage(message);
        }
        if (event.is(EventType.RECEIPT_VERIFIED)) {
            ReceiptRequest request = ReceiptRequest.newBuilder()
                    .setReceiptId(Params.id(event.get(EventAttribute.RECEIPT_ID), "receipt"))
                    .build();
            return layers().state(StateGrpc.StateStub::receipt, request, LayerCalls.PATIENT)
                    .flatMap(receipt ->
                            fetching(receipt.getEvidenceId(), () -> guard.evidenceOf(receipt, names, Lookup.NONE)));
        }
        String capsuleId = event.get(EventAttribute.CAPSULE_ID);
        return guard.requirements().check(capsuleId, names, Lookup.NONE).thenReturn(capsuleId);
    }

    private Mono<CapsuleView> checkMessage(OperatorEventJson message) {
        Map<String, String> attributes = new HashMap<>(message.attributes());
        attributes.put(OperatorEventService.TEXT, message.text());
        String statement =
                EventStatement.of(guard.realm().toArray(), Params.node(message.issuer()), message.type(), attributes);
        return Mono.justOrEmpty(TypedId.parse(attributes.getOrDefault(EventStatement.CAPSULE_ATTRIBUTE, ""))
                        .asOptional())
                .map(id -> ByteString.copyFrom(id.toArray()))
                .flatMap(id -> fetching(id, () -> guard.bound(id, statement, names, Lookup.NONE)));
    }

    /** The check asks for the content only after the proof has met the requirement, so nobody else can cause a download. */
    private Mono<CapsuleView> fetching(ByteString capsuleId, Supplier<Mono<CapsuleView>> check) {
        return check.get()
                .onErrorResume(
                        failure -> fetch
                                && failure instanceof CallFailure refusal
                                && refusal.code().equals(ErrorCodes.CAPSULE_NOT_HELD),
                        _ -> download(capsuleId).then(Mono.defer(check)));
    }

    private Mono<Void> download(ByteString capsuleId) {
        FetchRequest request = FetchRequest.newBuilder()
                .setCapsuleId(capsuleId)
                .setUnlisted(true)
                .setProfile(FetchProfile.FRUGAL)
                .build();
        return layers().state(StateGrpc.StateStub::fetch, request, LayerCalls.LONG)
                .map(started -> TransferRequest.newBuilder()
                        .setTransferId(started.getTransferId())
                        .build())
                .flatMap(transfer -> Mono.delay(PAUSE)
                        .then(Mono.defer(
                                () -> layers().state(StateGrpc.StateStub::transfer, transfer, LayerCalls.PATIENT)))
                        .repeat()
                        .takeWhile(it -> it.getState().equals("running"))
                        .then());
    }

    private LayerCalls layers() {
        return guard.requirements().layers();
    }
}
