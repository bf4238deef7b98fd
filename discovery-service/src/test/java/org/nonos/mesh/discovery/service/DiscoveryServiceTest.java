package org.nonos.mesh.discovery.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.kit.FakeGateway;
import org.nonos.mesh.kit.boot.KitAutoConfiguration;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.LocalToken;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.HeardRecords;
import org.nonos.mesh.local.discovery.Invitation;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.discovery.RecordsResponse;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.local.gateway.DatagramIn;
import org.nonos.mesh.local.gateway.LayerDown;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.HealthFinding;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** The whole service in its real context, beside a gateway without sockets. */
@Tag("slow")
class DiscoveryServiceTest {

    @TempDir
    Path folder;

    @Configuration
    @ImportAutoConfiguration({KitAutoConfiguration.class, DiscoveryAutoConfiguration.class})
    static class App {}

    private ConfigurableApplicationContext node(FakeGateway gateway, String name, String... settings) {
        ApplicationContextInitializer<GenericApplicationContext> beans = context -> {
            context.registerBean("gateway", LocalService.class, () -> new LocalService(Layer.GATEWAY, gateway));
            context.registerBean("meters", MeterRegistry.class, SimpleMeterRegistry::new);
        };
        String[] all = java.util.stream.Stream.concat(
                        java.util.stream.Stream.of(
                                "mesh.local.mode=in-process",
                                "logging.level.root=off",
                                "mesh.realm=service-test",
                                "mesh.data-dir=" + folder.resolve(name)),
                        java.util.Arrays.stream(settings))
                .toArray(String[]::new);
        return new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .initializers(beans)
                .properties(all)
                .run();
    }

    private static DiscoveryGrpc.DiscoveryBlockingStub stub(ConfigurableApplicationContext context) {
        return DiscoveryGrpc.newBlockingStub(
                        context.getBean(LocalChannels.class).to(Layer.DISCOVERY))
                .withDeadlineAfter(10, TimeUnit.SECONDS);
    }

    private static IdentityKey key(int n) {
        byte[] seed = new byte[32];
        seed[0] = (byte) n;
        return new IdentityKey(seed);
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(15).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    @Test
    void aFullTableIsListedOverTheNetworkAlthoughItExceedsOneMessage() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        int limit = DiscoveryLimits.DEFAULTS.maxRecords();
        Path token = folder.resolve("local-token");
        LocalToken.fromFile(token, true);
        FakeGateway gateway = new FakeGateway(new FakeGateway.Network(), key(1), 41001);
        try (var node = node(
                gateway,
                "a",
                "mesh.local.mode=network",
                "mesh.local.port=" + port,
                "mesh.local.token-file=" + token,
                "mesh.local.targets.gateway=127.0.0.1:" + port,
                "mesh.local.targets.discovery=127.0.0.1:" + port,
                "mesh.local.targets.trust=127.0.0.1:" + port,
                "mesh.local.targets.routing=127.0.0.1:" + port,
                "mesh.local.targets.gossip=127.0.0.1:" + port,
                "mesh.local.targets.state=127.0.0.1:" + port,
                "mesh.discovery.limits.max-records-per-introducer=" + limit)) {
            await(
                    "the service has its own record",
                    () -> stub(node).watchSelf(Empty.getDefaultInstance()).hasNext());
            Random random = new Random(1);
            for (int sent = 0; sent < limit; sent += 128) {
                HeardRecords.Builder heard = HeardRecords.newBuilder().setByHand(true);
                IntStream.range(0, 128).forEach(_ -> heard.addSignedRecords(wholeRecord(random)));
                assertThat(stub(node).hear(heard.build()).getUsable()).isEqualTo(128);
            }
            await("the table is full", () -> records(node, true).getRecordsCount() == limit);

            RecordsResponse whole = records(node, false);
            assertThat(whole.getRecordsCount()).isEqualTo(limit);
            assertThat(whole.getSerializedSize()).isGreaterThan(LocalTransport.MAX_MESSAGE_BYTES);
            RecordsResponse brief = records(node, true);
            assertThat(brief.getSerializedSize()).isLessThan(whole.getSerializedSize() / 10);
            assertThat(brief.getRecordsList()).allMatch(record -> record.getReachableByCircuit() && record.getRelays());
        }
    }

    private static RecordsResponse records(ConfigurableApplicationContext node, boolean brief) {
        return ListParts.join(
                stub(node).records(RecordsRequest.newBuilder().setBrief(brief).build()));
    }

    private static ByteString wholeRecord(Random random) {
        byte[] seed = new byte[32];
        random.nextBytes(seed);
        IdentityKey key = new IdentityKey(seed);
        NodeFacts facts = SampleRecords.nodeFacts(key.nodeId())
                .realmTag(NodeFacts.tagOf(new Realm("service-test")))
                .capabilities(Capability.bits(Set.of(Capability.RELAY)))
                .endpoints(
                        List.of(Endpoint.parse("127.0.0.1:41002").asOptional().orElseThrow()))
                .onionKey(Bytes32.ZERO)
                .build();
        return ByteString.copyFrom(NodeRecord.sign(
                        facts,
                        new Stamp(1, System.currentTimeMillis(), 7_200),
                        new ProofKey(new byte[48], new byte[32], new byte[64]),
                        new OnionKemKey(new byte[OnionKemKey.BYTES]),
                        key)
                .encode());
    }

    @Test
    void twoServicesFindEachOtherLinkAndExchangeTheirRecords() throws InterruptedException {
        FakeGateway.Network network = new FakeGateway.Network();
        FakeGateway gatewayA = new FakeGateway(network, key(1), 41001);
        FakeGateway gatewayB = new FakeGateway(network, key(2), 41002);
        try (var a = node(gatewayA, "a");
                var b = node(gatewayB, "b")) {
            BlockingQueue<RecordChange> changes = new LinkedBlockingQueue<>();
            stub(a).advertise(SelfFacts.newBuilder()
                    .setOnionKey(ByteString.copyFrom(new byte[32]))
                    .setOnionKemKey(ByteString.copyFrom(new byte[1_184]))
                    .setProofCommitment(ByteString.copyFrom(new byte[48]))
                    .setProofLeaf(ByteString.copyFrom(new byte[32]))
                    .setProofBinding(ByteString.copyFrom(new byte[64]))
                    .setCycle(7)
                    .setAnchor(ByteString.copyFrom(key(9).copySeed()))
                    .build());
            Thread watcher = Thread.ofPlatform().daemon().start(() -> {
                try {
                    stub(b).watchRecords(Empty.getDefaultInstance()).forEachRemaining(changes::add);
                } catch (StatusRuntimeException e) {
                    assertThat(e.getStatus().getCode()).isNotEqualTo(Status.Code.INTERNAL);
                }
            });
            await(
                    "b holds a's full record",
                    () -> ListParts.join(stub(b).records(RecordsRequest.getDefaultInstance())).getRecordsList().stream()
                            .anyMatch(r -> !r.getProofCommitment().isEmpty()));
            NodeRecordView view = ListParts.join(stub(b).records(RecordsRequest.newBuilder()
                            .addNodeIds(ByteString.copyFrom(key(1).nodeId().toArray()))
                            .build()))
                    .getRecords(0);
            assertThat(view.getCycle()).isEqualTo(7);
            assertThat(view.getProofCommitment().size()).isEqualTo(48);
            assertThat(view.getProofBinding().size()).isEqualTo(64);
            assertThat(view.getEndpointsList()).contains("127.0.0.1:41001");
            assertThat(NodeRecord.decode(view.getSignedRecord().toByteArray()).isOk())
                    .isTrue();
            assertThat(changes.poll(5, TimeUnit.SECONDS)).isNotNull();
            await(
                    "status shows the link",
                    () -> stub(a).status(Empty.getDefaultInstance())
                            .getFactsOrThrow("links")
                            .equals("1"));
            assertThat(stub(a).status(Empty.getDefaultInstance()).getFindingsList())
                    .isEmpty();
            MeterRegistry meters = a.getBean(MeterRegistry.class);
            await(
                    "a beacon is counted",
                    () -> meters.get("mesh.discovery.beacons.sent").counter().count() > 0);
            watcher.interrupt();
        }
    }

    @Test
    void anInvitationMadeByOneIsAcceptedByTheOther() throws InterruptedException {
        FakeGateway.Network network = new FakeGateway.Network();
        try (var a = node(new FakeGateway(network, key(3), 41003), "a", "mesh.discovery.multicast=false");
                var b = node(new FakeGateway(network, key(4), 41004), "b", "mesh.discovery.multicast=false")) {
            await(
                    "attached",
                    () -> stub(b).status(Empty.getDefaultInstance()).getFindingsList().stream()
                            .map(HealthFinding::getCode)
                            .noneMatch("DISCOVERY-DETACHED"::equals));
            await(
                    "attached",
                    () -> stub(a).status(Empty.getDefaultInstance()).getFindingsList().stream()
                            .map(HealthFinding::getCode)
                            .noneMatch("DISCOVERY-DETACHED"::equals));
            String uri = stub(a).invite(Empty.getDefaultInstance()).getUri();
            assertThat(uri).startsWith("nonos-mesh:1:");
            NodeRecordView view =
                    stub(b).acceptInvitation(Invitation.newBuilder().setUri(uri).build());
            assertThat(view.getChannel()).isEqualTo("invitation");
            await(
                    "linked",
                    () -> stub(b).status(Empty.getDefaultInstance())
                            .getFactsOrThrow("links")
                            .equals("1"));
            assertThatThrownBy(() -> stub(b).acceptInvitation(
                                    Invitation.newBuilder().setUri("hello").build()))
                    .isInstanceOfSatisfying(StatusRuntimeException.class, e -> {
                        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
                        assertThat(e.getStatus().getDescription()).contains("begins with nonos-mesh:1:");
                    });
        }
    }

    @Test
    void aRestartRemembersPeersAndNeverReusesASequence() throws InterruptedException {
        FakeGateway.Network network = new FakeGateway.Network();
        FakeGateway gatewayA = new FakeGateway(network, key(5), 41005);
        FakeGateway gatewayB = new FakeGateway(network, key(6), 41006);
        long sequence;
        try (var a = node(gatewayA, "a");
                var b = node(gatewayB, "b")) {
            await(
                    "b knows a",
                    () -> ListParts.join(stub(b).records(RecordsRequest.getDefaultInstance()))
                                    .getRecordsCount()
                            == 1);
            await(
                    "a remembers b",
                    () -> stub(a).status(Empty.getDefaultInstance())
                            .getFactsOrThrow("remembered")
                            .equals("1"));
            sequence = Long.parseLong(stub(a).status(Empty.getDefaultInstance()).getFactsOrThrow("sequence"));
        }
        try (var a = node(gatewayA, "a", "mesh.discovery.multicast=false")) {
            await(
                    "b dialled from memory",
                    () -> stub(a).status(Empty.getDefaultInstance())
                            .getFactsOrThrow("links")
                            .equals("1"));
            assertThat(Long.parseLong(stub(a).status(Empty.getDefaultInstance()).getFactsOrThrow("sequence")))
                    .isGreaterThan(sequence);
        }
    }

    @Test
    void badRequestsAndBadDatagramsAreRefusedWithAReason() throws InterruptedException {
        FakeGateway.Network network = new FakeGateway.Network();
        FakeGateway gateway = new FakeGateway(network, key(7), 41007);
        try (var a = node(gateway, "a")) {
            assertThatThrownBy(() -> stub(a).advertise(SelfFacts.newBuilder()
                            .setOnionKey(ByteString.copyFrom(new byte[31]))
                            .setOnionKemKey(ByteString.copyFrom(new byte[1_184]))
                            .build()))
                    .hasMessageContaining("onion_key has 32 bytes, got 31");
            assertThatThrownBy(() -> ListParts.join(stub(a).records(RecordsRequest.newBuilder()
                            .addNodeIds(ByteString.EMPTY)
                            .build())))
                    .hasMessageContaining("node_id has 32 bytes");
            await("attached", () -> gateway.heard.stream().anyMatch(up -> up.hasDatagram()));
            gateway.tell(LayerDown.newBuilder()
                    .setDatagram(DatagramIn.newBuilder()
                            .setSource("127.0.0.1:9")
                            .setPayload(ByteString.copyFromUtf8("no beacon")))
                    .build());
            await(
                    "counted",
                    () -> a.getBean(MeterRegistry.class)
                                    .find("mesh.discovery.refused")
                                    .tag("reason", "bad-magic")
                                    .counter()
                            != null);
        }
    }

    @Test
    void aWrongSettingIsOneSentenceThatNamesTheKey() {
        for (List<String> wrong : List.of(
                List.of("mesh.discovery.target-links=0", "mesh.discovery.target-links must be 1 to 128, but is 0"),
                List.of("mesh.discovery.unicast-targets=nowhere", "mesh.discovery.unicast-targets must be host:port"),
                List.of("mesh.discovery.advertised-endpoints=0.0.0.0:1", "must name a host that others reach"),
                List.of("mesh.discovery.capabilities=fly", "mesh.discovery.capabilities must be chosen from relay"),
                List.of("mesh.discovery.beacon.redundancy=0", "mesh.discovery.beacon.redundancy must be 1 to 64"),
                List.of("mesh.discovery.limits.max-records=1", "mesh.discovery.limits.max-records must be 16"))) {
            FakeGateway gateway = new FakeGateway(new FakeGateway.Network(), key(8), 41008);
            assertThatThrownBy(() -> node(gateway, "wrong", wrong.getFirst()).close())
                    .rootCause()
                    .hasMessageContaining(wrong.getLast());
        }
    }
}
