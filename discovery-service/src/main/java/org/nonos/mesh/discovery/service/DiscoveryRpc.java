package org.nonos.mesh.discovery.service;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.discovery.DiscoveryInput;
import org.nonos.mesh.discovery.DiscoveryStatus;
import org.nonos.mesh.discovery.NodeView;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.local.discovery.BeaconsView;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.HeardAnswer;
import org.nonos.mesh.local.discovery.HeardRecords;
import org.nonos.mesh.local.discovery.Invitation;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.discovery.RecordsResponse;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** The local API of discovery. */
final class DiscoveryRpc extends DiscoveryGrpc.DiscoveryImplBase {

    private static final int MAX_ASKED = 4_096;

    private final DiscoveryRuntime runtime;

    DiscoveryRpc(DiscoveryRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public void advertise(SelfFacts request, StreamObserver<Empty> response) {
        try {
            DiscoveryInput.Advertise facts = facts(request);
            boolean scored = !request.hasVouchedScore()
                    || runtime.advertise(new DiscoveryInput.Scored(VouchedScore.of(request.getVouchedScore())));
            boolean measured = !request.hasRoomBytes()
                    || runtime.advertise(new DiscoveryInput.RoomMeasured(request.getRoomBytes()));
            boolean mirrorTold = !request.hasOpenMirror()
                    || runtime.advertise(new DiscoveryInput.OpenMirror(request.getOpenMirror()));
            if (!scored || !measured || !mirrorTold || !runtime.advertise(facts)) {
                throw Status.UNAVAILABLE
                        .withDescription("discovery is overloaded; try again")
                        .asRuntimeException();
            }
            reply(response, Empty.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            response.onError(e);
        }
    }

    private static DiscoveryInput.Advertise facts(SelfFacts request) {
        if (request.hasProofCommitment() != request.hasProofBinding()
                || request.hasProofCommitment() != request.hasProofLeaf()) {
            throw bad("proof_commitment, proof_leaf and proof_binding come together");
        }
        if (request.hasOnionKey() != request.hasOnionKemKey()) {
            throw bad("onion_key and onion_kem_key come together");
        }
        if (request.hasCycle() != request.hasAnchor()) {
            throw bad("cycle and anchor come together");
        }
        if (request.getCycle() < 0) {
            throw bad("cycle must be below 2^63");
        }
        return new DiscoveryInput.Advertise(
                request.hasOnionKey() ? bytes32("onion_key", request.getOnionKey()) : null,
                request.hasOnionKemKey() ? kemKey(request.getOnionKemKey()) : null,
                request.hasProofCommitment() ? proofKey(request) : null,
                request.hasCycle() ? request.getCycle() : null,
                request.hasAnchor() ? bytes32("anchor", request.getAnchor()) : null,
                request.hasEvidenceRoot() ? bytes32("evidence_root", request.getEvidenceRoot()) : null);
    }

    private static OnionKemKey kemKey(ByteString value) {
        if (value.size() != OnionKemKey.BYTES) {
            throw bad("onion_kem_key has " + OnionKemKey.BYTES + " bytes, got " + value.size());
        }
        return new OnionKemKey(value.toByteArray());
    }

    private static ProofKey proofKey(SelfFacts request) {
        try {
            return new ProofKey(
                    request.getProofCommitment().toByteArray(),
                    request.getProofLeaf().toByteArray(),
                    request.getProofBinding().toByteArray());
        } catch (IllegalArgumentException e) {
            throw bad(String.valueOf(e.getMessage()));
        }
    }

    private static Bytes32 bytes32(String field, ByteString value) {
        if (value.size() != Bytes32.LENGTH) {
            throw bad(field + " has 32 bytes, got " + value.size());
        }
        return Bytes32.of(value.toByteArray());
    }

    private static StatusRuntimeException bad(String sentence) {
        return Status.INVALID_ARGUMENT.withDescription(sentence).asRuntimeException();
    }

    @Override
    public void records(RecordsRequest request, StreamObserver<RecordsResponse> call) {
        StreamObserver<RecordsResponse> response = ListParts.sender(call);
        try {
            List<NodeRecordView> records = request.getNodeIdsCount() == 0
                    ? runtime.book().all()
                    : runtime.book().some(nodes(request));
            reply(
                    response,
                    RecordsResponse.newBuilder()
                            .addAllRecords(
                                    request.getBrief()
                                            ? records.stream()
                                                    .map(RecordViews::brief)
                                                    .toList()
                                            : records)
                            .build());
        } catch (StatusRuntimeException e) {
            response.onError(e);
        }
    }

    private static List<NodeId> nodes(RecordsRequest request) {
        if (request.getNodeIdsCount() > MAX_ASKED) {
            throw bad("at most " + MAX_ASKED + " node ids");
        }
        List<NodeId> nodes = new ArrayList<>();
        for (ByteString id : request.getNodeIdsList()) {
            nodes.add(new NodeId(bytes32("node_id", id)));
        }
        return nodes;
    }

    @Override
    public void watchRecords(Empty request, StreamObserver<RecordChange> response) {
        runtime.book().watch((ServerCallStreamObserver<RecordChange>) response);
    }

    @Override
    public void watchSelf(Empty request, StreamObserver<RecordChange> response) {
        runtime.own().watch((ServerCallStreamObserver<RecordChange>) response);
    }

    @Override
    public void invite(Empty request, StreamObserver<Invitation> response) {
        ask(response, DiscoveryInput.Invite::new, uri -> reply(response, uri.then(it -> Decoded.ok(invitation(it)))));
    }

    private static Invitation invitation(String uri) {
        return Invitation.newBuilder().setUri(uri).build();
    }

    @Override
    public void acceptInvitation(Invitation request, StreamObserver<NodeRecordView> response) {
        this.<Decoded<NodeView>>ask(
                response,
                ask -> new DiscoveryInput.AcceptInvitation(request.getUri(), ask),
                view -> reply(response, view.then(it -> Decoded.ok(RecordViews.toProto(it)))));
    }

    @Override
    public void hear(HeardRecords request, StreamObserver<HeardAnswer> response) {
        List<byte[]> records = request.getSignedRecordsList().stream()
                .limit(Cargo.MAX_RECORDS)
                .map(ByteString::toByteArray)
                .toList();
        this.<Integer>ask(
                response,
                ask -> new DiscoveryInput.Heard(records, request.getByHand(), ask),
                usable -> reply(
                        response, HeardAnswer.newBuilder().setUsable(usable).build()));
    }

    @Override
    public void beacons(Empty request, StreamObserver<BeaconsView> response) {
        ask(response, DiscoveryInput.AskBeacons::new, beacons -> reply(response, RecordViews.ofBeacons(beacons)));
    }

    @Override
    public void status(Empty request, StreamObserver<LayerStatus> response) {
        ask(response, DiscoveryInput.AskStatus::new, status -> reply(response, status(status)));
    }

    private LayerStatus status(DiscoveryStatus status) {
        return LayerStatus.newBuilder()
                .setLayer(Layer.DISCOVERY.id())
                .addAllFindings(runtime.findings(status).toProto())
                .putFacts("nodes", Integer.toString(status.known()))
                .putFacts("heard by beacon", Integer.toString(status.domainNodes()))
                .putFacts("links", Integer.toString(status.links()))
                .putFacts("dialling", Integer.toString(status.dialling()))
                .putFacts("remembered", Integer.toString(status.remembered()))
                .putFacts("beacon interval ms", Long.toString(status.intervalMillis()))
                .putFacts("sequence", Long.toString(status.sequence()))
                .build();
    }

    private <A> void ask(StreamObserver<?> response, Function<Ask<A>, DiscoveryInput> question, Consumer<A> answered) {
        runtime.ask(question).whenComplete((answer, failure) -> {
            if (failure == null) {
                answered.accept(answer);
            } else {
                response.onError(Status.UNAVAILABLE
                        .withDescription("discovery does not answer; try again")
                        .asRuntimeException());
            }
        });
    }

    private static <T> void reply(StreamObserver<T> response, Decoded<T> answer) {
        switch (answer) {
            case Decoded.Ok<T>(T value) -> reply(response, value);
            case Decoded.Refused<T>(String code, String sentence) ->
                response.onError(status(code).withDescription(sentence).asRuntimeException());
        }
    }

    private static Status status(String refusalCode) {
        return switch (refusalCode) {
            case "gateway-away" -> Status.UNAVAILABLE;
            case "no-address", "table-full" -> Status.FAILED_PRECONDITION;
            default -> Status.INVALID_ARGUMENT;
        };
    }

    private static <T> void reply(StreamObserver<T> response, T value) {
        response.onNext(value);
        response.onCompleted();
    }
}
