package org.nonos.mesh.kit;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.local.gateway.DatagramIn;
import org.nonos.mesh.local.gateway.DeriveSecretRequest;
import org.nonos.mesh.local.gateway.DeriveSecretResponse;
import org.nonos.mesh.local.gateway.DialFailed;
import org.nonos.mesh.local.gateway.FrameIn;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LayerDown;
import org.nonos.mesh.local.gateway.LayerUp;
import org.nonos.mesh.local.gateway.LinkUp;
import org.nonos.mesh.local.gateway.SignRequest;
import org.nonos.mesh.local.gateway.SignResponse;
import org.nonos.mesh.local.gateway.Welcome;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;

/** A gateway without sockets, for one layer. Gateways of one network hear each other's datagrams and frames, and link on demand. */
public class FakeGateway extends GatewayGrpc.GatewayImplBase {
    /** Who is within reach. */
    public static final class Network {
        private final Map<ByteString, FakeGateway> gateways = new ConcurrentHashMap<>();
    }

    /** All that the layer has sent. */
    public final List<LayerUp> heard = new CopyOnWriteArrayList<>();

    public final IdentityKey key;
    private final Network network;
    private final ByteString id;
    private final List<String> endpoints;
    private final List<LayerDown> links = new ArrayList<>();
    private @Nullable StreamObserver<LayerDown> layer;

    /** Reaches nobody: the test plays the peers. */
    public FakeGateway(IdentityKey key) {
        this(new Network(), key);
    }

    /** @param ports on loopback, at which it claims to listen */
    public FakeGateway(Network network, IdentityKey key, int... ports) {
        this.network = network;
        this.key = key;
        this.id = bytes(key.nodeId());
        this.endpoints =
                IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).toList();
    }

    /** Completes a unary call. */
    public static <T> void answer(StreamObserver<T> caller, T value) {
        caller.onNext(value);
        caller.onCompleted();
    }

    /** The receiving end of a stream whose end does not matter. */
    public static <T> StreamObserver<T> receiver(Consumer<T> messages) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T message) {
                messages.accept(message);
            }

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void identity(Empty request, StreamObserver<IdentityResponse> caller) {
        answer(caller, describe());
    }

    @Override
    public void sign(SignRequest request, StreamObserver<SignResponse> caller) {
        byte[] signature = key.sign(
                SignatureDomain.ofLabel(request.getDomain()).orElseThrow(),
                request.getMessage().toByteArray());
        answer(
                caller,
                SignResponse.newBuilder()
                        .setSignature(ByteString.copyFrom(signature))
                        .build());
    }

    @Override
    public void deriveSecret(DeriveSecretRequest request, StreamObserver<DeriveSecretResponse> caller) {
        ByteString secret = ByteString.copyFrom(key.deriveSecret(request.getLabel()));
        answer(caller, DeriveSecretResponse.newBuilder().setSecret(secret).build());
    }

    @Override
    public StreamObserver<LayerUp> attach(StreamObserver<LayerDown> down) {
        // With a handler, gRPC drops what is told to a layer that has gone.
        ((ServerCallStreamObserver<LayerDown>) down).setOnCancelHandler(() -> {});
        return receiver(up -> {
            heard.add(up);
            switch (up.getMessageCase()) {
                case HELLO -> welcome(down);
                case DATAGRAM -> broadcast(up.getDatagram().getPayload());
                case DIAL -> dial(up.getDial().getNodeId());
                case SEND -> forward(up);
                default -> {}
            }
        });
    }

    /** The link stays, so a layer that attaches later learns of it too. */
    public synchronized void linkUp(NodeId peer, String remoteAddress) {
        links.add(LayerDown.newBuilder()
                .setLinkUp(LinkUp.newBuilder().setNodeId(bytes(peer)).setRemoteAddress(remoteAddress))
                .build());
        tell(links.getLast());
    }

    public void frameFrom(NodeId peer, int message, byte[] payload) {
        tell(LayerDown.newBuilder()
                .setFrame(FrameIn.newBuilder()
                        .setNodeId(bytes(peer))
                        .setMessage(message)
                        .setPayload(ByteString.copyFrom(payload)))
                .build());
    }

    /** Dropped while no layer is attached. */
    public synchronized void tell(LayerDown message) {
        if (layer != null) {
            layer.onNext(message);
        }
    }

    public boolean sent(int message) {
        return heard.stream().anyMatch(up -> up.hasSend() && up.getSend().getMessage() == message);
    }

    public boolean penalised(String reason) {
        return heard.stream()
                .anyMatch(up -> up.hasPenalise() && up.getPenalise().getReason().equals(reason));
    }

    private synchronized void welcome(StreamObserver<LayerDown> down) {
        layer = down;
        network.gateways.put(id, this);
        tell(LayerDown.newBuilder()
                .setWelcome(Welcome.newBuilder().setIdentity(describe()))
                .build());
        links.forEach(this::tell);
    }

    private void broadcast(ByteString payload) {
        LayerDown datagram = LayerDown.newBuilder()
                .setDatagram(
                        DatagramIn.newBuilder().setSource("127.0.0.1:40512").setPayload(payload))
                .build();
        others().forEach(other -> other.tell(datagram));
    }

    private void forward(LayerUp up) {
        List<ByteString> peers = up.getSend().getPeersList();
        others().filter(other -> peers.isEmpty() || peers.contains(other.id))
                .forEach(other -> other.frameFrom(
                        key.nodeId(),
                        up.getSend().getMessage(),
                        up.getSend().getPayload().toByteArray()));
    }

    private void dial(ByteString peer) {
        FakeGateway other = network.gateways.get(peer);
        if (other == null) {
            tell(LayerDown.newBuilder()
                    .setDialFailed(DialFailed.newBuilder().setNodeId(peer))
                    .build());
        } else {
            tell(other.asLink(false));
            other.tell(asLink(true));
        }
    }

    private LayerDown asLink(boolean inbound) {
        return LayerDown.newBuilder()
                .setLinkUp(LinkUp.newBuilder()
                        .setNodeId(id)
                        .setRemoteAddress(endpoints.stream().findFirst().orElse(""))
                        .setInbound(inbound)
                        .addAllEndpoints(endpoints))
                .build();
    }

    private Stream<FakeGateway> others() {
        return network.gateways.values().stream().filter(other -> !other.id.equals(id));
    }

    private IdentityResponse describe() {
        return IdentityResponse.newBuilder()
                .setNodeId(id)
                .setOnionAddress(key.nodeId().onionAddress().text())
                .addAllEndpoints(endpoints)
                .build();
    }

    private static ByteString bytes(NodeId node) {
        return ByteString.copyFrom(node.toArray());
    }
}
