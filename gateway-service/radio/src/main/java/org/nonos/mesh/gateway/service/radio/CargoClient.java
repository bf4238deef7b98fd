package org.nonos.mesh.gateway.service.radio;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.DeniedCapsule;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.HeardRecords;
import org.nonos.mesh.local.discovery.Invitation;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CarriedRecords;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.ImportPart;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;

/** Gets from the other layers what is to be sent, and gives them what has arrived. Calls block, and fail with a gRPC status or a {@link CallFailure}. */
public final class CargoClient {

    public static final String RECORDS = "records";
    public static final String INVITATION = "invitation";

    private static final int PART_BYTES = 65_536;

    private final LayerCalls layers;
    private final InvitationFilter invitations;

    /** @param capsuleId of a capsule; otherwise empty */
    public record Delivered(String sentence, String capsuleId) {}

    CargoClient(LayerCalls layers, InvitationFilter invitations) {
        this.invitations = invitations;
        this.layers = layers;
    }

    /** @param typed {@value #RECORDS}, {@value #INVITATION} or a capsule's id, as people type them */
    public static String name(String typed) {
        String word = TypedText.word(typed).toLowerCase(Locale.ROOT);
        if (word.equals(RECORDS) || word.equals(INVITATION)) {
            return word;
        }
        return Bytes32.parseHex(word)
                .asOptional()
                .map(Bytes32::hex)
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_ID,
                        "Name a capsule by its id of 64 hexadecimal digits, or use the word \"records\" or"
                                + " \"invitation\"."));
    }

    /** @param what a {@link #name} */
    public Cargo load(String what) {
        return switch (what) {
            case RECORDS -> records();
            case INVITATION ->
                Cargo.ofInvitation(invitations.inviting(
                        discovery().invite(Empty.getDefaultInstance()).getUri()));
            default -> capsule(Params.id(what, "capsule"));
        };
    }

    /** @param what a {@link #name}; false also while the state layer is away */
    boolean isDenied(String what) {
        if (what.equals(RECORDS) || what.equals(INVITATION)) {
            return false;
        }
        try {
            state().capsule(CapsuleRequest.newBuilder()
                    .setCapsuleId(Params.id(what, "capsule"))
                    .setRefuseDenied(true)
                    .build());
            return false;
        } catch (StatusRuntimeException e) {
            return DeniedCapsule.in(e).isPresent();
        }
    }

    /** Its own, and those of whom it has heard last. */
    private Cargo records() {
        List<ByteString> newest = records(RecordsRequest.newBuilder().setBrief(true))
                .sorted(Comparator.comparingLong(NodeRecordView::getHeardAtMillis)
                        .reversed())
                .limit(Cargo.MAX_RECORDS)
                .map(NodeRecordView::getNodeId)
                .toList();
        Stream<byte[]> others = records(RecordsRequest.newBuilder().addAllNodeIds(newest))
                .filter(it -> !it.getSignedRecord().isEmpty())
                .map(it -> it.getSignedRecord().toByteArray());
        return Cargo.ofRecords(ownRecord(), others);
    }

    private Stream<NodeRecordView> records(RecordsRequest.Builder request) {
        return ListParts.join(discovery().records(request.build())).getRecordsList().stream();
    }

    byte[] ownRecord() {
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Context before = call.attach();
            try {
                return discovery()
                        .watchSelf(Empty.getDefaultInstance())
                        .next()
                        .getRecord()
                        .getSignedRecord()
                        .toByteArray();
            } finally {
                call.detach(before);
            }
        }
    }

    private Cargo capsule(ByteString id) {
        CapsuleRequest about = CapsuleRequest.newBuilder().setCapsuleId(id).build();
        CapsuleView capsule = state().capsule(about);
        if (capsule.getLength() > ObjectHead.MAX_LENGTH) {
            throw CallFailure.badRequest(
                    ErrorCodes.TOO_LONG_FOR_FRAMES,
                    "Frames carry " + (ObjectHead.MAX_LENGTH >> 20) + " MiB at most, and the capsule has "
                            + DiskRoom.text(capsule.getLength()) + ".");
        }
        ByteBuffer content = ByteBuffer.allocate((int) capsule.getLength());
        state().content(ContentRequest.newBuilder().setCapsuleId(id).build())
                .forEachRemaining(part -> part.getData().copyTo(content));
        CarriedRecords records = state().capsuleRecords(about);
        return Cargo.ofCapsule(
                records.getSignedManifest().toByteArray(),
                records.getReceiptsList().stream().map(ByteString::toByteArray),
                content.array());
    }

    /** @param byHand the operator brought it */
    Delivered deliver(Cargo cargo, boolean byHand) {
        return switch (cargo) {
            case Cargo.Capsule capsule -> {
                CapsuleView held = store(capsule);
                yield new Delivered(
                        "capsule " + held.getName() + " " + held.getVersion() + ", " + DiskRoom.text(held.getLength()),
                        Params.hex(held.getCapsuleId()));
            }
            case Cargo.Records(List<byte[]> records) -> {
                HeardRecords heard = HeardRecords.newBuilder()
                        .addAllSignedRecords(
                                records.stream().map(ByteString::copyFrom).toList())
                        .setByHand(byHand)
                        .build();
                int usable = discovery().hear(heard).getUsable();
                yield new Delivered(
                        "records of nodes: " + usable + " of " + records.size() + " taken"
                                + (usable < records.size()
                                        ? "; the others are this node's own, or are not valid according to its clock"
                                        : ""),
                        "");
            }
            case Cargo.Invite(String uri) -> {
                NodeRecordView inviter = invitations.accepting(
                        uri,
                        () -> discovery()
                                .acceptInvitation(
                                        Invitation.newBuilder().setUri(uri).build()));
                yield new Delivered(
                        "invitation of " + Params.onion(inviter.getNodeId()) + ", who is being dialled", "");
            }
        };
    }

    private CapsuleView store(Cargo.Capsule capsule) {
        CarriedRecords records = CarriedRecords.newBuilder()
                .setSignedManifest(ByteString.copyFrom(capsule.manifest()))
                .addAllReceipts(
                        capsule.receipts().stream().map(ByteString::copyFrom).toList())
                .build();
        byte[] content = capsule.content();
        Mono<CapsuleView> stored = layers.state(
                (stub, first, answer) -> {
                    StreamObserver<ImportPart> parts = stub.importCapsule(answer);
                    parts.onNext(first);
                    for (int at = 0; at < content.length; at += PART_BYTES) {
                        ByteString data = ByteString.copyFrom(content, at, Math.min(PART_BYTES, content.length - at));
                        parts.onNext(ImportPart.newBuilder().setData(data).build());
                    }
                    parts.onCompleted();
                },
                ImportPart.newBuilder().setRecords(records).build(),
                LayerCalls.LONG);
        return stored.blockOptional().orElseThrow();
    }

    private StateGrpc.StateBlockingStub state() {
        return StateGrpc.newBlockingStub(layers.channel(Layer.STATE)).withDeadlineAfter(LayerCalls.LONG);
    }

    private DiscoveryGrpc.DiscoveryBlockingStub discovery() {
        return DiscoveryGrpc.newBlockingStub(layers.channel(Layer.DISCOVERY)).withDeadlineAfter(LayerCalls.PATIENT);
    }
}
