package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.MeshStream;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.discovery.RecordsResponse;
import org.nonos.mesh.local.gateway.CloseCycleRequest;
import org.nonos.mesh.local.routing.SetAnchorRequest;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ServiceRequest;

/** Five gateways, each linked to each: a service of one is reached from another without either knowing where. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OnionServicesTest {

    private static final int NODES = 5;

    /** For the client of many connections, whose time depends on the machine. */
    private static final Map<String, Object> NO_TIMEOUTS = Map.of("mesh.gateway.service-limits.reach-millis", "300000");

    @TempDir
    static Path temp;

    private final FakeRouting[] routing = new FakeRouting[NODES];
    private final TestGateway[] node = new TestGateway[NODES];
    private ServerSocket echo;

    /** Knows all nodes of the test. */
    private final class Records extends DiscoveryGrpc.DiscoveryImplBase {

        private final int own;

        Records(int own) {
            this.own = own;
        }

        /** Only nodes 1 and 4 offer to relay. */
        private NodeRecordView view(TestGateway of) {
            return NodeRecordView.newBuilder()
                    .setNodeId(TestGateway.bytes(of.id))
                    .setReachableByCircuit(true)
                    .setRelays(of == node[1] || of == node[4])
                    .build();
        }

        @Override
        public void watchSelf(Empty request, StreamObserver<RecordChange> changes) {
            if (node[own] != null) {
                changes.onNext(
                        RecordChange.newBuilder().setRecord(view(node[own])).build());
            }
        }

        @Override
        public void records(RecordsRequest request, StreamObserver<RecordsResponse> answer) {
            RecordsResponse.Builder all = RecordsResponse.newBuilder();
            for (TestGateway gateway : node) {
                if (gateway != null) {
                    all.addRecords(view(gateway));
                }
            }
            answer.onNext(all.build());
            answer.onCompleted();
        }
    }

    @BeforeAll
    void start() throws IOException {
        echo = new ServerSocket(0, 256, InetAddress.ofLiteral("127.0.0.1"));
        Thread.ofVirtual().start(this::echo);
        for (int i = 0; i < NODES; i++) {
            routing[i] = new FakeRouting();
            LocalService discovery = new LocalService(Layer.DISCOVERY, new Records(i));
            Path data = temp.resolve("node" + i);
            // Only the host is asked over REST.
            node[i] = i == 1
                    ? new TestGateway(data, Map.of(), routing[i].asService(), discovery)
                    : TestGateway.withoutHttp(data, i == 3 ? NO_TIMEOUTS : Map.of(), routing[i].asService(), discovery);
            routing[i].attach(node[i]);
        }
        for (int a = 0; a < NODES; a++) {
            for (int b = a + 1; b < NODES; b++) {
                TestGateway from = node[a];
                TestGateway to = node[b];
                from.dial(to);
                TestGateway.await("link", () -> from.linkedTo(to) && to.linkedTo(from));
            }
        }
        Random random = new Random(11);
        for (int a = 0; a < NODES; a++) {
            for (int b = 0; b < NODES; b++) {
                List<NodeId> path = new ArrayList<>();
                for (int i = 0; i < NODES; i++) {
                    if (i != a && i != b) {
                        path.add(node[i].id);
                    }
                }
                java.util.Collections.shuffle(path, random);
                routing[a].paths.put(node[b].id.onionAddress().text(), List.of(path.get(0), path.get(1), node[b].id));
            }
        }
    }

    @AfterAll
    void stop() throws IOException {
        echo.close();
        for (TestGateway gateway : node) {
            if (gateway != null) {
                gateway.close();
            }
        }
    }

    private void echo() {
        while (!echo.isClosed()) {
            try {
                Socket socket = echo.accept();
                Thread.ofVirtual().start(() -> {
                    try (socket) {
                        socket.getInputStream().transferTo(socket.getOutputStream());
                    } catch (IOException e) {
                        // The test closed it.
                    }
                });
            } catch (IOException e) {
                return;
            }
        }
    }

    private ExposeHandler services(int number) {
        return node[number].context.getBean(ExposeHandler.class);
    }

    /** Exposes the echo, and waits until it can be reached. */
    private ExposeHandler.View expose(int at, List<Bytes32> clients) {
        if (!(services(at).add(false, 80, "", echo.getLocalPort(), clients, () -> {})
                instanceof Decoded.Ok<ExposeHandler.View>(ExposeHandler.View added))) {
            throw new AssertionError("not exposed");
        }
        TestGateway.await(
                "introduction points and directories",
                () -> services(at).all().stream()
                        .anyMatch(view -> view.address().equals(added.address())
                                && view.introductionPoints() == 3
                                && view.directories() == NODES));
        return added;
    }

    private Socket socks(int at) throws IOException {
        String address = node[at].context.getBean(SocksServer.class).address();
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress("127.0.0.1", Integer.parseInt(address.split(":")[1])), 5_000);
        socket.setSoTimeout(40_000);
        return socket;
    }

    private static int connect(Socket socket, String host, int port) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.writeBytes(new byte[] {5, 1, 0, 5, 1, 0, 3, (byte) host.length()});
        request.writeBytes(host.getBytes(StandardCharsets.US_ASCII));
        request.write(port >> 8);
        request.write(port);
        socket.getOutputStream().write(request.toByteArray());
        return socket.getInputStream().readNBytes(12)[3];
    }

    @Test
    void aServiceIsReachedByItsOwnAddressAndKeptByTheMesh() throws IOException {
        ExposeHandler.View service = expose(4, List.of());
        assertThat(service.address()).isNotEqualTo(node[4].id.onionAddress().text());
        for (int i = 0; i < 2; i++) {
            try (Socket socket = socks(0)) {
                assertThat(connect(socket, service.address(), 80)).isZero();
                EchoCheck.assertEchoes(socket, 300_000, 300_000);
            }
        }
        try (Socket socket = socks(0)) {
            assertThat(connect(socket, service.address(), 81))
                    .as("a port that it does not have")
                    .isEqualTo(5);
        }
        int directories = 0;
        for (TestGateway gateway : node) {
            directories += gateway.context.getBean(OnionServices.class).descriptorsKept() > 0 ? 1 : 0;
        }
        assertThat(directories).isEqualTo(NODES);
        assertThat(services(4).remove(service.service().id())).isTrue();
        try (Socket socket = socks(1)) {
            assertThat(connect(socket, service.address(), 80))
                    .as("its introduction points have gone")
                    .isIn(4, 6);
        }
    }

    @Test
    void connectionsOfOneUserShareARendezvousUntilTheServiceShutsThemOut() throws IOException {
        ExposeHandler.View service = expose(4, List.of());
        OnionServices visitor = node[2].context.getBean(OnionServices.class);
        ServiceAddress address =
                ServiceAddress.parse(service.address()).asOptional().orElseThrow();
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        List<ByteStream> streams = new ArrayList<>();
        // More than the streams of one circuit.
        for (int i = 0; i < 12; i++) {
            streams.add(visitor.connect(address, 80, i == 0 ? "bob" : "alice", Set.of(), deadline));
        }

        assertThat(streams.subList(1, 12))
                .allSatisfy(stream -> assertThat(stream.carrier())
                        .isSameAs(streams.getLast().carrier())
                        .isNotSameAs(streams.getFirst().carrier()));
        assertThat(services(4)
                        .clients(service.service().id(), List.of(Bytes32.of(stranger())))
                        .isOk())
                .isTrue();
        assertThatThrownBy(() -> visitor.connect(address, 80, "alice", Set.of(), deadline))
                .isInstanceOf(StreamFailure.class);
        streams.forEach(stream -> stream.fail(EndReason.FAILED));
        services(4).remove(service.service().id());
    }

    @Test
    void twoHundredConnectionsAreOpenAtOnce() throws Exception {
        ExposeHandler.View service = expose(4, List.of());
        List<Socket> sockets = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> replies = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                Socket socket = socks(3);
                socket.setSoTimeout(310_000);
                sockets.add(socket);
                replies.add(threads.submit(() -> connect(socket, service.address(), 80)));
            }
            for (Future<Integer> reply : replies) {
                assertThat(reply.get()).isZero();
            }
            for (Socket socket : sockets) {
                EchoCheck.assertEchoes(socket, 1_000, 1_000);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
            services(4).remove(service.service().id());
        }
    }

    @Test
    void aStreamToAHiddenServiceOutlivesTheCircuitsOfBothEnds() throws Exception {
        ExposeHandler.View service = expose(2, List.of());
        try (Socket socket = socks(0)) {
            assertThat(connect(socket, service.address(), 80)).isZero();
            Thread breaks = Thread.ofVirtual().start(() -> {
                java.util.concurrent.locks.LockSupport.parkNanos(200_000_000);
                routing[0].destroyAll();
                java.util.concurrent.locks.LockSupport.parkNanos(500_000_000);
                // That to the rendezvous: the introduction points stay.
                routing[2].destroyNewest();
            });
            EchoCheck.assertEchoes(socket, 10_000_000, 10_000_000);
            breaks.join();
        }
        assertThat(services(2).remove(service.service().id())).isTrue();
    }

    @Test
    void onlyNamedClientsReachAServiceThatNamesThem() throws IOException {
        // The client's key depends on the address, which is known once the service is there: so it is added twice.
        ExposeHandler.View first = expose(3, List.of(Bytes32.of(stranger())));
        try (Socket socket = socks(1)) {
            assertThat(connect(socket, first.address(), 80)).as("a stranger").isEqualTo(4);
        }
        ServiceAddress address =
                ServiceAddress.parse(first.address()).asOptional().orElseThrow();
        Bytes32 key =
                node[1].context.getBean(OnionServices.class).clientKey(address).publicKey();
        assertThat(services(3).clients(first.service().id(), List.of(key)).isOk())
                .isTrue();
        TestGateway.await("published anew", () -> {
            try (Socket socket = socks(1)) {
                boolean reached = connect(socket, first.address(), 80) == 0;
                if (reached) {
                    EchoCheck.assertEchoes(socket, 1_000, 1_000);
                }
                return reached;
            } catch (IOException e) {
                return false;
            }
        });
        try (Socket socket = socks(2)) {
            assertThat(connect(socket, first.address(), 80)).as("another node").isEqualTo(4);
        }
    }

    @Test
    void aNodeIsItsOwnDirectoryWithoutACircuitOnlyWhereRoutingHasNoPath() {
        routing[0].refused.put(node[0].id, new LayerRefusal("build-failed", "destination-self: only the code counts"));
        try {
            String id = services(0)
                    .add(false, 80, "", echo.getLocalPort(), List.of(), () -> {})
                    .asOptional()
                    .orElseThrow()
                    .service()
                    .id();
            TestGateway.await(
                    "a first upload", () -> services(0).all().getFirst().directories() > 0);
            assertThat(services(0).all().getFirst().directories()).isLessThan(NODES);
            assertThat(routing[0].setsAsked)
                    .anyMatch(asked -> asked.getPurpose().equals("directory")
                            && asked.getHostedService().equals(id)
                            && asked.getDestinations(0).equals(TestGateway.bytes(node[0].id)));

            routing[0].refused.put(node[0].id, new LayerRefusal("destination-self", "too few links"));
            TestGateway.await(
                    "its own directory", () -> services(0).all().getFirst().directories() == NODES);
            assertThat(services(0).remove(id)).isTrue();
        } finally {
            routing[0].refused.clear();
        }
    }

    @Test
    void onlyRelaysAreRendezvousPoints() throws IOException {
        ExposeHandler.View service = expose(2, List.of());
        ServiceAddress address =
                ServiceAddress.parse(service.address()).asOptional().orElseThrow();
        for (int i = 0; i < 8; i++) {
            node[0].context
                    .getBean(OnionServices.class)
                    .connect(address, 81, "visitor" + i, Set.of(), System.nanoTime() + TimeUnit.MINUTES.toNanos(1))
                    .fail(EndReason.FAILED);
        }
        assertThat(routing[0].setsAsked)
                .filteredOn(asked -> asked.getPurpose().equals("client-rendezvous"))
                .extracting(asked -> asked.getDestinations(0))
                .isNotEmpty()
                .isSubsetOf(TestGateway.bytes(node[1].id), TestGateway.bytes(node[4].id));
        assertThat(services(2).remove(service.service().id())).isTrue();
    }

    @Test
    void aStreamThatIsCancelledDoesNotFailAnotherThatWaitsForItsCircuit() throws Exception {
        SharedCircuits circuits = node[0].context.getBean(SharedCircuits.class);
        SharedCircuits.Key key = new SharedCircuits.Key(node[1].id, CircuitPurpose.DIRECTORY, "both", "cancelled");
        Callable<MeshStream> open = () ->
                circuits.open(key, ServiceRequest.SERVICE, Set.of(), System.nanoTime() + TimeUnit.MINUTES.toNanos(2));
        FutureTask<MeshStream> second = new FutureTask<>(open);
        // Routing builds nothing meanwhile.
        synchronized (routing[0]) {
            Thread first = Thread.ofVirtual().start(new FutureTask<>(open));
            TestGateway.await(
                    "the request",
                    () -> routing[0].setsAsked.stream()
                            .anyMatch(asked -> asked.getHostedService().equals("cancelled")));
            Thread waiting = Thread.ofVirtual().start(second);
            TestGateway.await("the second stream", () -> waiting.getState() == Thread.State.TIMED_WAITING);
            first.interrupt();
            first.join();
        }
        assertThat(second.get().carrier().relays()).hasSize(2);
        second.get().fail(EndReason.FAILED);
    }

    @Test
    void routingHearsOfEachAnchor() {
        ByteString anchor = ByteString.copyFrom(stranger());
        node[0].blocking()
                .closeCycle(CloseCycleRequest.newBuilder()
                        .setCycle(7)
                        .setAnchor(anchor)
                        .build());
        TestGateway.await(
                "the anchor",
                () -> routing[0].anchors.contains(SetAnchorRequest.newBuilder()
                        .setCycle(7)
                        .setAnchor(anchor)
                        .build()));
    }

    @Test
    void directoriesAndRendezvousAreCounted() throws Exception {
        ExposeHandler.View service = expose(1, List.of());
        assertThat(node[1].call("GET", "services", "").body()).contains("\"directories\":5");
        try (Socket socket = socks(0)) {
            assertThat(connect(socket, service.address(), 80)).isZero();
            TestGateway.await("the gauge", () -> sum("mesh.gateway.rendezvous") > 0);
        }
        assertThat(services(1).remove(service.service().id())).isTrue();
    }

    private long sum(String gauge) {
        return Arrays.stream(node)
                .mapToLong(one -> (long) one.context
                        .getBean(MeterRegistry.class)
                        .get(gauge)
                        .gauge()
                        .value())
                .sum();
    }

    private static byte[] stranger() {
        byte[] key = new byte[32];
        key[0] = 9;
        return key;
    }

    @Test
    void anAddressThatDoesNotExistGetsItsAnswer() throws IOException {
        byte[] nobody = new org.nonos.mesh.protocol.identity.IdentityKey(new byte[32])
                .nodeId()
                .toArray();
        try (Socket socket = socks(0)) {
            assertThat(connect(socket, ServiceAddress.of(Bytes32.of(nobody)).text(), 80))
                    .isEqualTo(4);
        }
    }
}
