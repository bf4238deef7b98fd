package org.nonos.mesh.gateway.service.forwarding;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingEffect;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.service.line.LayerSubscription;
import org.nonos.mesh.kit.gateway.FeeViews;
import org.nonos.mesh.local.gateway.CircuitClosed;
import org.nonos.mesh.local.gateway.CircuitDown;
import org.nonos.mesh.local.gateway.CircuitDraining;
import org.nonos.mesh.local.gateway.CircuitUp;
import org.nonos.mesh.local.gateway.CircuitUse;
import org.nonos.mesh.local.gateway.CreateIn;
import org.nonos.mesh.local.gateway.FareWithheld;
import org.nonos.mesh.local.gateway.OriginCreated;
import org.nonos.mesh.local.gateway.OriginDialled;
import org.nonos.mesh.local.gateway.OriginExtended;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.identity.NodeId;

/** Routing's line to the forwarding plane: one at a time, the latest. */
public final class RoutingHandler {

    private static final int MAX_WAITING = 8_192;

    private final Consumer<ForwardingInput> plane;
    private @Nullable LayerSubscription<CircuitDown> current;

    public RoutingHandler(Consumer<ForwardingInput> plane) {
        this.plane = plane;
    }

    public StreamObserver<CircuitUp> attach(ServerCallStreamObserver<CircuitDown> down) {
        LayerSubscription<CircuitDown> line = new LayerSubscription<>(down, MAX_WAITING);
        down.setOnReadyHandler(line::drain);
        down.setOnCancelHandler(() -> detach(line));
        LayerSubscription<CircuitDown> old;
        synchronized (this) {
            old = current;
            current = line;
            plane.accept(new ForwardingInput.RoutingAttached());
        }
        // Not while holding the lock: in one JVM, routing hears of it on this thread.
        if (old != null) {
            old.close(Status.ABORTED.withDescription("another routing layer has attached"));
        }
        return new StreamObserver<>() {
            @Override
            public void onNext(CircuitUp message) {
                if (isCurrent(line)) {
                    input(message).ifPresent(plane);
                }
            }

            @Override
            public void onError(Throwable error) {
                detach(line);
            }

            @Override
            public void onCompleted() {
                detach(line);
            }
        };
    }

    private synchronized boolean isCurrent(LayerSubscription<CircuitDown> line) {
        return current == line;
    }

    private void detach(LayerSubscription<CircuitDown> line) {
        synchronized (this) {
            if (current == line) {
                current = null;
                plane.accept(new ForwardingInput.RoutingDetached());
            }
        }
        line.gone();
    }

    public synchronized boolean isAttached() {
        return current != null;
    }

    /** From the plane; nothing waits when no routing is attached. */
    void send(ForwardingEffect effect) {
        LayerSubscription<CircuitDown> line;
        synchronized (this) {
            line = current;
        }
        CircuitDown message = message(effect);
        if (line != null && message != null) {
            line.must(message);
        }
    }

    private static @Nullable CircuitDown message(ForwardingEffect effect) {
        CircuitDown.Builder down = CircuitDown.newBuilder();
        return switch (effect) {
            case ForwardingEffect.CreateIn(long request, NodeId peer, byte[] handshake) ->
                down.setCreateIn(CreateIn.newBuilder()
                                .setRequest(request)
                                .setPeer(ByteString.copyFrom(peer.toArray()))
                                .setHandshake(UnsafeByteOperations.unsafeWrap(handshake)))
                        .build();
            case ForwardingEffect.OriginCreated(long handle, byte[] reply) ->
                down.setCreated(OriginCreated.newBuilder()
                                .setHandle(handle)
                                .setReply(UnsafeByteOperations.unsafeWrap(reply)))
                        .build();
            case ForwardingEffect.OriginExtended(long handle, byte[] reply) ->
                down.setExtended(OriginExtended.newBuilder()
                                .setHandle(handle)
                                .setReply(UnsafeByteOperations.unsafeWrap(reply)))
                        .build();
            case ForwardingEffect.CircuitClosed(long handle, CircuitEnd end, int hop) ->
                down.setClosed(CircuitClosed.newBuilder()
                                .setHandle(handle)
                                .setReason(end.code())
                                .setHop(hop))
                        .build();
            case ForwardingEffect.CircuitUse(
                    long handle,
                    long bytesIn,
                    long bytesOut,
                    int streams,
                    int paidHops,
                    long spent) ->
                down.setUse(CircuitUse.newBuilder()
                                .setHandle(handle)
                                .setBytesIn(bytesIn)
                                .setBytesOut(bytesOut)
                                .setOpenStreams(streams)
                                .setPaidHops(paidHops)
                                .setSpentUnits(spent))
                        .build();
            case ForwardingEffect.FareWithheld(long handle, int hop) ->
                down.setWithheld(FareWithheld.newBuilder().setHandle(handle).setHop(hop))
                        .build();
            case ForwardingEffect.CircuitDraining(long handle, int hop) ->
                down.setDraining(CircuitDraining.newBuilder().setHandle(handle).setHop(hop))
                        .build();
            case ForwardingEffect.LineSlow _ -> down.setLineSlow(true).build();
            case ForwardingEffect.LinkSlow(NodeId peer) ->
                down.setLinkSlow(ByteString.copyFrom(peer.toArray())).build();
            case ForwardingEffect.LinkWanted(NodeId peer) ->
                down.setLinkWanted(ByteString.copyFrom(peer.toArray())).build();
            case ForwardingEffect.RecordWanted(NodeId peer) ->
                down.setRecordWanted(ByteString.copyFrom(peer.toArray())).build();
            case ForwardingEffect.OriginDialled(long handle, byte[] record) ->
                down.setDialled(OriginDialled.newBuilder()
                                .setHandle(handle)
                                .setSignedRecord(UnsafeByteOperations.unsafeWrap(record)))
                        .build();
            default -> null;
        };
    }

    private static Optional<ForwardingInput> input(CircuitUp message) {
        return switch (message.getMessageCase()) {
            case CREATE ->
                node(message.getCreate().getFirstHop())
                        .map(hop -> new ForwardingInput.CreateOrigin(
                                message.getCreate().getHandle(),
                                hop,
                                message.getCreate().getHandshake().toByteArray()));
            case EXTEND ->
                node(message.getExtend().getNextHop())
                        .map(hop -> new ForwardingInput.ExtendOrigin(
                                message.getExtend().getHandle(),
                                hop,
                                message.getExtend().getHandshake().toByteArray()));
            case INSTALL_HOP ->
                Optional.of(new ForwardingInput.InstallHop(
                        message.getInstallHop().getHandle(),
                        message.getInstallHop().getKeyMaterial().toByteArray()));
            case READY -> {
                List<NodeId> path = message.getReady().getPathList().stream()
                        .flatMap(id -> node(id).stream())
                        .toList();
                yield node(message.getReady().getDestination())
                        .map(to -> new ForwardingInput.OriginReady(
                                message.getReady().getHandle(),
                                to,
                                path,
                                FeeViews.order(message.getReady().getFare())));
            }
            case DESTROY ->
                Optional.of(new ForwardingInput.DestroyOrigin(
                        message.getDestroy().getHandle(), message.getDestroy().getReason()));
            case INSTALL_RELAY ->
                Optional.of(new ForwardingInput.InstallRelay(
                        message.getInstallRelay().getRequest(),
                        message.getInstallRelay().getKeyMaterial().toByteArray(),
                        message.getInstallRelay().getReply().toByteArray()));
            case REFUSE_RELAY ->
                Optional.of(new ForwardingInput.RefuseRelay(
                        message.getRefuseRelay().getRequest(),
                        message.getRefuseRelay().getReason()));
            case REFUSE_LINK -> node(message.getRefuseLink()).map(ForwardingInput.RefuseLink::new);
            case BRIEF_LINK -> node(message.getBriefLink()).map(ForwardingInput.ExpectBriefLink::new);
            case DIAL ->
                node(message.getDial().getNextHop())
                        .map(hop ->
                                new ForwardingInput.DialOrigin(message.getDial().getHandle(), hop));
            case PEER_RECORD ->
                node(message.getPeerRecord().getPeer())
                        .map(peer -> new ForwardingInput.PeerRecord(
                                peer, message.getPeerRecord().getSignedRecord().toByteArray()));
            case MESSAGE_NOT_SET -> Optional.empty();
        };
    }

    private static Optional<NodeId> node(ByteString bytes) {
        return NodeId.decode(bytes.toByteArray()).asOptional();
    }
}
