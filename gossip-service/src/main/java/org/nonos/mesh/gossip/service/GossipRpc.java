package org.nonos.mesh.gossip.service;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.GossipItems;
import org.nonos.mesh.local.gossip.GossipView;
import org.nonos.mesh.local.gossip.PublishResponse;
import org.nonos.mesh.local.gossip.PublishResponses;
import org.nonos.mesh.local.gossip.SubscribeRequest;
import org.nonos.mesh.local.gossip.VerificationRequest;
import org.nonos.mesh.local.gossip.VerificationView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** The local API of the gossip layer. */
final class GossipRpc extends GossipGrpc.GossipImplBase {

    private final GossipRuntime runtime;

    GossipRpc(GossipRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public void publish(GossipItem request, StreamObserver<PublishResponse> observer) {
        runtime.publish(request.getKindValue(), request.getPayload().toByteArray())
                .thenAccept(answer -> {
                    observer.onNext(answer(answer));
                    observer.onCompleted();
                });
    }

    @Override
    public void publishTogether(GossipItems request, StreamObserver<PublishResponses> observer) {
        if (request.getItemsCount() > GossipClient.MAX_TOGETHER) {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription("At most " + GossipClient.MAX_TOGETHER + " items can be published together.")
                    .asRuntimeException());
            return;
        }
        runtime.publishTogether(request.getItemsList().stream()
                        .map(item -> GossipRuntime.itemOf(
                                item.getKindValue(), item.getPayload().toByteArray()))
                        .toList())
                .thenAccept(answers -> {
                    observer.onNext(PublishResponses.newBuilder()
                            .addAllResponses(
                                    answers.stream().map(GossipRpc::answer).toList())
                            .build());
                    observer.onCompleted();
                });
    }

    @Override
    public void subscribe(SubscribeRequest request, StreamObserver<GossipItem> observer) {
        Set<GossipKind> kinds = EnumSet.noneOf(GossipKind.class);
        request.getKindsValueList()
                .forEach(number -> GossipKind.ofWireNumber(number).ifPresent(kinds::add));
        runtime.subscribers().add(kinds, (ServerCallStreamObserver<GossipItem>) observer);
    }

    @Override
    public void verification(VerificationRequest request, StreamObserver<VerificationView> observer) {
        Optional<VerificationFact> fact = request.getReceiptId().size() == Bytes32.LENGTH
                ? runtime.verification(Bytes32.of(request.getReceiptId().toByteArray()))
                : Optional.empty();
        if (fact.isEmpty()) {
            observer.onError(Status.NOT_FOUND
                    .withDescription(
                            "This node has no record of verifying that receipt. It remembers only recent verifications.")
                    .asRuntimeException());
            return;
        }
        observer.onNext(view(fact.get()));
        observer.onCompleted();
    }

    private static VerificationView view(VerificationFact fact) {
        return VerificationView.newBuilder()
                .setReceiptId(ByteString.copyFrom(fact.receiptId().toArray()))
                .setSystem(fact.system())
                .setStanding(fact.standing().name().toLowerCase(Locale.ROOT))
                .setVerdict(fact.verdict())
                .setVerifiedAtMillis(fact.atMillis())
                .setBatchMicros(fact.batchMicros())
                .setBatchItems(fact.batchItems())
                .build();
    }

    @Override
    public void describe(Empty request, StreamObserver<GossipView> observer) {
        runtime.view().whenComplete((view, failure) -> {
            if (failure != null) {
                observer.onError(Status.UNAVAILABLE
                        .withDescription("The gossip layer is overloaded.")
                        .asRuntimeException());
            } else {
                observer.onNext(view);
                observer.onCompleted();
            }
        });
    }

    @Override
    public void status(Empty request, StreamObserver<LayerStatus> observer) {
        observer.onNext(runtime.status());
        observer.onCompleted();
    }

    private static PublishResponse answer(Decoded<Bytes32> taken) {
        return switch (taken) {
            case Decoded.Ok<Bytes32>(Bytes32 itemId) ->
                PublishResponse.newBuilder()
                        .setItemId(ByteString.copyFrom(itemId.toArray()))
                        .build();
            case Decoded.Refused<Bytes32>(String reason, String _) ->
                PublishResponse.newBuilder().setRefused(reason).build();
        };
    }
}
