package org.nonos.mesh.routing.service;

import static org.nonos.mesh.kit.FakeGateway.answer;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.nonos.mesh.kit.FakeGateway;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.local.gateway.CircuitDown;
import org.nonos.mesh.local.gateway.CircuitUp;
import org.nonos.mesh.local.gateway.CreateIn;
import org.nonos.mesh.local.gateway.OriginCreated;
import org.nonos.mesh.local.gateway.OriginExtended;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.ItemKind;
import org.nonos.mesh.local.gossip.PublishResponse;
import org.nonos.mesh.local.gossip.SubscribeRequest;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.ObserveRequest;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustScore;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.onion.handshake.HopRenewal;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.CreatedMessage;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Node 0 is the one under test; 1 to 3 are peers that this stand-in plays, all linked with each other. */
final class StandInMesh {

    private final byte[] realmTag;
    private final CircuitHandshake handshake = new CircuitHandshake(new Random(5)::nextBytes);
    private final Map<Long, Integer> hops = new ConcurrentHashMap<>();
    private final Set<Long> ready = ConcurrentHashMap.newKeySet();
    private final List<ByteString> onionKeys = new CopyOnWriteArrayList<>();
    private final List<ByteString> linkStates = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> relayAnswers = new ArrayBlockingQueue<>(16);
    private volatile StreamObserver<CircuitDown> line;
    private volatile CircuitHandshake.Pending relayHandshake;
    private volatile byte[] relayReply;
    private final FakeGateway gateway = new GatewayWithPlane();
    private final List<ByteString> refusedLinks = new CopyOnWriteArrayList<>();
    private volatile boolean broken;
    private volatile boolean ownAnchorTold;

    StandInMesh(String realm) {
        this.realmTag = new Realm(realm).tag();
        IntStream.rangeClosed(1, 3).forEach(peer -> gateway.linkUp(id(peer), "127.0.0.1:" + peer));
    }

    static NodeId id(int node) {
        return key(node).nodeId();
    }

    private static IdentityKey key(int node) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) (node + 1));
        return new IdentityKey(seed);
    }

    private static OnionKeys onionKeys(int node) {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) (100 + node));
        return OnionKeys.of(id(node), secret);
    }

    /** What each node closed its last cycle into. */
    private static byte[] anchor(int node) {
        byte[] anchor = new byte[32];
        Arrays.fill(anchor, (byte) (200 + node));
        return anchor;
    }

    private byte[] boundTo(byte[] anchor) {
        return new ByteWriter(41).bytes(realmTag).u8(1).bytes(anchor).toArray();
    }

    private static NodeRecordView.Builder record(int node) {
        return NodeRecordView.newBuilder()
                .setNodeId(bytes(node))
                .setCycle(System.currentTimeMillis() / 60_000 - 1)
                .setAnchor(ByteString.copyFrom(anchor(node)));
    }

    int installedHops(long handle) {
        return hops.getOrDefault(handle, 0);
    }

    boolean ready(long handle) {
        return ready.contains(handle);
    }

    List<ByteString> advertisedOnionKeys() {
        return onionKeys;
    }

    List<ByteString> publishedLinkStates() {
        return linkStates;
    }

    /** Only node 2 is on the roll, and every dial fails. */
    void wantLink(int node) {
        line.onNext(CircuitDown.newBuilder().setLinkWanted(bytes(node)).build());
    }

    List<String> dialled() {
        return gateway.heard.stream()
                .flatMap(up -> up.getDial().getEndpointsList().stream())
                .toList();
    }

    List<ByteString> refusedLinks() {
        return refusedLinks;
    }

    boolean ownAnchorTold() {
        return ownAnchorTold;
    }

    /** From now on the forwarding plane is away, until it is mended. */
    void breakCircuitLine() {
        broken = true;
        line.onError(Status.UNAVAILABLE.asRuntimeException());
    }

    void mendCircuitLine() {
        broken = false;
    }

    /** Peer 1 asks node 0 to be a hop; "installed", or the refusal's reason. */
    String askToRelay() {
        long period = OnionKeyPeriod.at(id(0), System.currentTimeMillis()).number();
        OnionKeys target = OnionKeys.of(id(0), key(0).deriveSecret("onion-key/" + period));
        long minute = System.currentTimeMillis() / 60_000;
        byte[] message = {1, (byte) (minute >>> 24), (byte) (minute >>> 16), (byte) (minute >>> 8), (byte) minute};
        relayHandshake = ok(handshake.begin(id(0), target.publicKey(), message, boundTo(anchor(0))));
        byte[] request = relayHandshake.request();
        line.onNext(CircuitDown.newBuilder()
                .setCreateIn(CreateIn.newBuilder()
                        .setRequest(1)
                        .setPeer(bytes(1))
                        .setHandshake(ByteString.copyFrom(new Envelope(Envelope.HYBRID, request).encode())))
                .build());
        try {
            String answer = relayAnswers.poll(5, TimeUnit.SECONDS);
            return answer == null ? "no answer" : answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    /** What came with the answer to {@link #askToRelay}. */
    CreatedMessage relayMessage() {
        return ok(
                CreatedMessage.decode(ok(relayHandshake.finish(relayReply, 32)).message()));
    }

    BindableService gateway() {
        return gateway;
    }

    private final class GatewayWithPlane extends FakeGateway {
        GatewayWithPlane() {
            super(key(0));
        }

        @Override
        public StreamObserver<CircuitUp> circuits(StreamObserver<CircuitDown> down) {
            if (broken) {
                down.onError(Status.UNAVAILABLE.asRuntimeException());
                return receiver(_ -> {});
            }
            line = down;
            return receiver(message -> forwardingPlane(message, down));
        }
    }

    private void forwardingPlane(CircuitUp message, StreamObserver<CircuitDown> down) {
        switch (message.getMessageCase()) {
            case CREATE -> {
                byte[] reply = reply(
                        message.getCreate().getFirstHop(), message.getCreate().getHandshake());
                down.onNext(CircuitDown.newBuilder()
                        .setCreated(OriginCreated.newBuilder()
                                .setHandle(message.getCreate().getHandle())
                                .setReply(ByteString.copyFrom(reply)))
                        .build());
            }
            case EXTEND -> {
                byte[] reply = reply(
                        message.getExtend().getNextHop(), message.getExtend().getHandshake());
                down.onNext(CircuitDown.newBuilder()
                        .setExtended(OriginExtended.newBuilder()
                                .setHandle(message.getExtend().getHandle())
                                .setReply(ByteString.copyFrom(reply)))
                        .build());
            }
            case INSTALL_HOP -> hops.merge(message.getInstallHop().getHandle(), 1, Integer::sum);
            case REFUSE_LINK -> refusedLinks.add(message.getRefuseLink());
            case READY -> ready.add(message.getReady().getHandle());
            case INSTALL_RELAY -> {
                relayReply = message.getInstallRelay().getReply().toByteArray();
                relayAnswers.add("installed");
            }
            case REFUSE_RELAY -> relayAnswers.add(message.getRefuseRelay().getReason());
            default -> {}
        }
    }

    private byte[] reply(ByteString hop, ByteString envelope) {
        int node = IntStream.rangeClosed(1, 3)
                .filter(n -> bytes(n).equals(hop))
                .findFirst()
                .orElseThrow();
        byte[] request = ok(Envelope.decode(envelope.toByteArray())).handshake();
        int keyBytes = RelayCryptography.production().seedBytes() + HopRenewal.SECRET_BYTES;
        return ok(handshake.answer(
                        request,
                        onionKeys(node),
                        List.of(boundTo(anchor(node))),
                        ignored -> Decoded.ok(new byte[0]),
                        keyBytes))
                .reply();
    }

    BindableService discovery() {
        return new DiscoveryGrpc.DiscoveryImplBase() {
            @Override
            public void advertise(SelfFacts facts, StreamObserver<Empty> observer) {
                onionKeys.add(facts.getOnionKey().concat(facts.getOnionKemKey()));
                answer(observer, Empty.getDefaultInstance());
            }

            @Override
            public void watchRecords(Empty request, StreamObserver<RecordChange> observer) {
                for (int peer = 1; peer <= 3; peer++) {
                    ByteString key = ByteString.copyFrom(onionKeys(peer).publicKey());
                    observer.onNext(RecordChange.newBuilder()
                            .setRecord(record(peer)
                                    .setOnionKey(key.substring(0, OnionKeys.POINT_BYTES))
                                    .setOnionKemKey(key.substring(OnionKeys.POINT_BYTES)))
                            .build());
                }
            }

            @Override
            public void watchSelf(Empty request, StreamObserver<RecordChange> observer) {
                // Of a cycle that ends after this node began: earlier ones are not taken.
                observer.onNext(RecordChange.newBuilder()
                        .setRecord(record(0).setCycle(System.currentTimeMillis() / 60_000))
                        .build());
                ownAnchorTold = true;
            }
        };
    }

    BindableService gossip() {
        return new GossipGrpc.GossipImplBase() {
            @Override
            public void publish(GossipItem item, StreamObserver<PublishResponse> observer) {
                linkStates.add(item.getPayload());
                answer(observer, PublishResponse.getDefaultInstance());
            }

            @Override
            public void subscribe(SubscribeRequest request, StreamObserver<GossipItem> observer) {
                long now = System.currentTimeMillis();
                RollLine.Claim claim = SampleRecords.rollClaim(new Endpoint("198.51.100.2", 7))
                        .issuedMinute(now / 60_000)
                        .onionKeys(RollLine.hashOf(onionKeys(2).publicKey()))
                        .build();
                observer.onNext(GossipItem.newBuilder()
                        .setKindValue(GossipKind.ROLL_LINE.wireNumber())
                        .setPayload(ByteString.copyFrom(
                                RollLine.signed(key(2), claim).encode()))
                        .build());
                for (int peer = 1; peer <= 3; peer++) {
                    int own = peer;
                    List<LinkState.Edge> edges = IntStream.rangeClosed(0, 3)
                            .filter(other -> other != own)
                            .mapToObj(other -> new LinkState.Edge(id(other), 900, 1_000_000))
                            .toList();
                    LinkState state = LinkState.signed(key(peer), now, 1, now + 600_000, edges);
                    observer.onNext(GossipItem.newBuilder()
                            .setKind(ItemKind.LINK_STATE)
                            .setPayload(ByteString.copyFrom(state.encode()))
                            .build());
                }
            }
        };
    }

    BindableService trust() {
        return new TrustGrpc.TrustImplBase() {
            @Override
            public void observePrivately(ObserveRequest request, StreamObserver<Empty> observer) {
                answer(observer, Empty.getDefaultInstance());
            }

            @Override
            public void watchScores(Empty request, StreamObserver<TrustScore> observer) {}
        };
    }

    private static ByteString bytes(int node) {
        return ByteString.copyFrom(id(node).toArray());
    }

    private static <T> T ok(Decoded<T> decoded) {
        return decoded.asOptional().orElseThrow(() -> new AssertionError(decoded.toString()));
    }
}
