package org.nonos.mesh.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Capability;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.MirrorJson;
import org.nonos.mesh.admin.zone.SiteApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.demo.DemoProgram;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.acceptance.Weight;
import org.nonos.mesh.tests.observability.FollowedLabel;
import org.nonos.mesh.tests.observability.Observability;
import org.nonos.mesh.tests.observability.Observability.Query;
import org.nonos.mesh.tests.observability.PrometheusApi;
import org.nonos.mesh.zone.Ticket;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.Network;

/**
 * Two nodes, each six containers on Docker networks of its own, whose gateways meet on a third. The tests tell one
 * story in order: the images run as they should, the nodes join, a capsule crosses, a
 * program's connection does, a service dies.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("containers")
@Tag("images")
@Weight(Weight.ALONE)
class TwoClustersIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int CAPSULE_BYTES = 3 * 512 * 1024 + 17;

    private static Network joint;
    private static NodeCluster blue;
    private static NodeCluster green;
    private static ClusterPrometheus prometheus;
    private static NodeClient blueClient;
    private static NodeClient greenClient;

    @RegisterExtension
    static final ClusterEvidence EVIDENCE = new ClusterEvidence(() -> Stream.of(blue, green));

    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    static void start() throws IOException, InterruptedException {
        DockerHere.missing().ifPresent(reason -> Assumptions.abort("Cluster tests are skipped: " + reason + "."));
        String run = HexFormat.of().toHexDigits(new Random().nextInt());
        System.out.println("cluster test, realm and projects named " + run);
        joint = Network.newNetwork();
        String network = joint.getId();
        String jointName = DockerClientFactory.instance()
                .client()
                .inspectNetworkCmd()
                .withNetworkId(network)
                .exec()
                .getName();
        blue = NodeCluster.of("blue" + run, "cluster-" + run, jointName, false);
        green = NodeCluster.of("green" + run, "cluster-" + run, jointName, true);
        NodeCluster.startAll(blue, green);
        if (ClusterPrometheus.isInstalled()) {
            prometheus = ClusterPrometheus.start(blue.localNetwork());
        }
        blueClient = blue.client();
        greenClient = green.client();
    }

    @AfterAll
    static void stop() {
        for (AutoCloseable resource : new AutoCloseable[] {blueClient, greenClient, prometheus, blue, green, joint}) {
            if (resource != null) {
                try {
                    resource.close();
                } catch (Exception e) {
                    System.out.println("not taken down: " + e);
                }
            }
        }
    }

    @Test
    @Order(1)
    void containersAreHardenedAndOnlyTheGatewayIsReachable() {
        for (String service : DockerHere.SERVICES) {
            InspectContainerResponse container = blue.inspect(service);
            var host = container.getHostConfig();
            assertThat(container.getConfig().getUser()).as(service).isEqualTo("10001:10001");
            assertThat(host.getReadonlyRootfs()).as(service).isTrue();
            assertThat(host.getCapDrop()).as(service).containsExactly(Capability.ALL);
            assertThat(host.getPrivileged()).as(service).isFalse();
            assertThat(host.getSecurityOpts()).as(service).anyMatch(option -> option.startsWith("no-new-privileges"));
            assertThat(host.getMemory()).as(service).isPositive();
            boolean published = host.getPortBindings() != null
                    && !host.getPortBindings().getBindings().isEmpty();
            assertThat(published).as(service).isEqualTo("gateway".equals(service));
        }
    }

    @Test
    @Order(2)
    void nodesJoinByInvitation() throws Exception {
        String invitation = blueClient.send(PeerApi.invite()).uri();
        assertThat(invitation).isNotEmpty();

        greenClient.send(PeerApi.accept(invitation));

        await().atMost(LIMIT).until(() -> linkedPeers(blueClient) == 1 && linkedPeers(greenClient) == 1);
    }

    @Test
    @Order(3)
    void capsuleCrossesFromOneClusterToTheOther() throws Exception {
        long seed = System.nanoTime();
        System.out.println("capsule seed " + seed);
        byte[] bytes = new byte[CAPSULE_BYTES];
        new Random(seed).nextBytes(bytes);
        String capsuleId = TestMesh.publishCapsule(blueClient, bytes, "capsule.bin")
                .capsule()
                .capsuleId();
        await().atMost(LIMIT).until(() -> has(greenClient, capsuleId));
        // A path needs the relays' records; right after joining they may still be on their way.
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(fetch(greenClient, capsuleId)).isEqualTo("done"));

        try (InputStream content = greenClient.content(capsuleId)) {
            assertThat(content.readAllBytes()).isEqualTo(bytes);
        }
    }

    /** Cycles are ten seconds here, so the slow reader's connection crosses two changes of ids and keys. */
    @Test
    @Order(4)
    void aServiceOfOneClusterIsReadThroughTheOtherWhileCyclesChange() throws Exception {
        byte[] page = new byte[20 * 64 * 1024 + 99];
        long seed = System.nanoTime();
        System.out.println("page seed " + seed);
        new Random(seed).nextBytes(page);
        String expected =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(page));
        String address = blueClient
                .send(ExposeApi.add(new NewServiceJson(BesideGateway.port(), null, true, null)))
                .address();
        try (BesideGateway _ = BesideGateway.serving(blue, "page.bin", page);
                BesideGateway reader = BesideGateway.reading(green)) {
            assertThat(reader.sha256Of(address, "page.bin", 0)).isEqualTo(expected);
            long cycle = cycle(greenClient);
            assertThat(reader.sha256Of(address, "page.bin", 1.2)).isEqualTo(expected);
            assertThat(cycle(greenClient) - cycle).isGreaterThanOrEqualTo(2);
        }
    }

    private static long cycle(NodeClient client) {
        return client.send(NodeApi.roots()).cycle();
    }

    @Test
    @Order(5)
    void prometheusScrapesAllSixServicesAndEveryDashboardQueryReturnsData() throws IOException {
        Assumptions.assumeTrue(
                prometheus != null, "prometheus is not installed, so this test is skipped; .ci/run installs it");

        PrometheusApi api = prometheus.api();
        List<Query> queries = Observability.dashboardQueries("1m");
        ConditionFactory scrapes = await().atMost(LIMIT).pollInterval(Duration.ofSeconds(5));

        scrapes.until(api::isReady);
        scrapes.untilAsserted(
                () -> assertThat(api.series("up == 1")).as(api::targets).isEqualTo(DockerHere.SERVICES.size()));
        // A named peer is a member, which the fleet's table of members needs.
        String member = TestMesh.fullStatus(greenClient).onionAddress();
        blueClient.send(PeerApi.name(member, "green"));
        try (FollowedLabel _ = FollowedLabel.on(blueClient)) {
            scrapes.untilAsserted(
                    () -> assertThat(api.withoutData(queries)).as(api::targets).isEmpty());
        }
        blueClient.send(PeerApi.unname(member));
    }

    @Test
    @Order(6)
    void oneServiceDiesAndTheRestAnswersWithinASecondSayingWhatIsMissing() throws Exception {
        Map<String, String> before = layerStates(TestMesh.fullStatus(blueClient));
        assertThat(before.keySet()).containsExactlyInAnyOrderElementsOf(DockerHere.SERVICES);

        blue.kill("gossip");

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            long begun = System.nanoTime();
            Map<String, String> now = layerStates(blueClient.send(NodeApi.status()));
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(1));
            assertThat(now.get("gossip")).isNotEqualTo(before.get("gossip"));
            for (String service : DockerHere.SERVICES) {
                if (!"gossip".equals(service)) {
                    assertThat(now.get(service)).as(service).isEqualTo(before.get(service));
                }
            }
        });
        assertThat(blueClient.list(CapsuleApi.list())).isNotEmpty();
        assertThat(blueClient.send(NodeApi.roots()).root()).isNotEmpty();
        assertThat(linkedPeers(blueClient)).isEqualTo(1);

        blue.startAgain("gossip");
        await().atMost(LIMIT)
                .until(() -> layerStates(blueClient.send(NodeApi.status())).equals(before));
    }

    /** Of the two, only the second has opted in; before a ceremony its receipts are a ring's. */
    @Test
    @Order(7)
    void whereOneVariableSwitchedGroth16OnTheNodeSaysThatItWantsAKey() {
        assertThat(findings(greenClient, "state")).contains("STATE-NO-CEREMONY-KEY");
        assertThat(findings(blueClient, "state")).doesNotContain("STATE-NO-CEREMONY-KEY");
        for (NodeClient client : List.of(blueClient, greenClient)) {
            assertThat(layerStates(TestMesh.fullStatus(client)).values()).containsOnly("up");
        }
    }

    @Test
    @Order(8)
    void aProgramRunsInAContainerWithoutKeysAndNetwork() throws Exception {
        InspectContainerResponse runtime = blue.inspect("runtime");
        assertThat(runtime.getHostConfig().getNetworkMode()).isEqualTo("none");
        assertThat(runtime.getMounts())
                .singleElement()
                .matches(mount -> mount.getName().contains("runtime"));
        String program = TestMesh.publishCapsule(blueClient, DemoProgram.module(), "hello.wasm")
                .capsule()
                .capsuleId();
        Call<RunJson> start = RunApi.start(program, new byte[0], RunOptions.DEFAULT);

        String run = blueClient.send(start).runId();
        await().atMost(LIMIT)
                .until(() -> !blueClient.send(RunApi.await(run)).state().equals("running"));

        try (InputStream output = blueClient.send(RunApi.output(run)).stream()) {
            assertThat(output).hasContent(DemoProgram.GREETING);
        }

        blue.kill("runtime");
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThatThrownBy(() -> blueClient.send(start)).hasMessageContaining("the runtime container"));
    }

    @Test
    @Order(9)
    void whereOneVariableMadeAMirrorASharedFileIsStoredAndRead() throws Exception {
        String url = greenClient
                .send(SiteApi.open(MirroredShare.check(blueClient, greenClient), false))
                .url();
        Process onHost = new ProcessBuilder("curl", "-sSfL", "-m", "120", "--noproxy", "*", url)
                .redirectErrorStream(true)
                .start();
        assertThat(onHost.getInputStream()).asString(UTF_8).contains("a.bin");
        ExecResult neighbour = green.container("state")
                .execInContainer(
                        "bash",
                        "-c",
                        "exec 3<>/dev/tcp/gateway/$0; echo connected; printf '\\5\\1\\0' >&3; head -c 2 <&3",
                        green.sitePort());
        assertThat(neighbour.getStdout())
                .as("another container gets no SOCKS reply")
                .isEqualTo("connected\n");
    }

    @Test
    @Order(10)
    void theCommandInTheGatewaysContainerPrintsATicketThatWorks() throws Exception {
        ExecResult invited = green.container("gateway").execInContainer("mesh", "mirror", "invite", "--quota", "5G");

        assertThat(invited.getExitCode()).as(invited.getStderr()).isZero();
        assertThat(invited.getStderr()).doesNotContain("JDK_JAVA_OPTIONS", "MESH_ADVERTISED");
        String ticket = invited.getStdout().strip();
        String publishedPort = green.container("gateway")
                .execInContainer("printenv", "MESH_GATEWAY_PUBLISHEDPORT")
                .getStdout()
                .strip();
        assertThat(Ticket.parse(ticket).asOptional().flatMap(Ticket::contact).map(Contact::addresses))
                .contains(NodeCluster.HOST_NAME + ":" + publishedPort + ", " + NodeCluster.HOST_NAME + ":40511");
        MirrorJson mirror = blueClient.send(MirrorApi.use(ticket));
        assertThat(mirror.reached()).isTrue();
        assertThat(mirror.quotaBytes()).isEqualTo(5_000_000_000L);
    }

    @Test
    @Order(11)
    void aBackupOfOneContainerIsRefused() throws Exception {
        ExecResult backup = green.container("gateway").execInContainer("mesh", "backup", "/tmp/node.zip");

        assertThat(backup.getExitCode()).isEqualTo(64);
        assertThat(backup.getStderr()).contains("copy the volumes");
    }

    /** Last, because the restart changes the published ports. */
    @Test
    @Order(12)
    void theCommandWaitsForAGatewayThatIsStarting() throws Exception {
        green.kill("gateway");
        green.startAgain("gateway");

        ExecResult invited = green.container("gateway").execInContainer("mesh", "mirror", "invite", "--quota", "1G");

        assertThat(invited.getExitCode()).as(invited.getStderr()).isZero();
        assertThat(Ticket.parse(invited.getStdout().strip()).isOk()).isTrue();
    }

    private static List<String> findings(NodeClient client, String layer) {
        List<String> codes = new ArrayList<>();
        for (LayerJson each : TestMesh.fullStatus(client).layers()) {
            if (layer.equals(each.name())) {
                each.findings().forEach(finding -> codes.add(finding.code()));
            }
        }
        return codes;
    }

    private static long linkedPeers(NodeClient client) {
        return client.list(PeerApi.list()).filter(PeerJson::linked).count();
    }

    private static boolean has(NodeClient client, String capsuleId) {
        return client.list(CapsuleApi.list())
                .anyMatch(capsule -> capsule.capsuleId().equals(capsuleId));
    }

    /** Runs one transfer to its end and returns how it ended: "done", or why not. */
    private static String fetch(NodeClient client, String capsuleId) throws Exception {
        TransferJson end = TestMesh.fetch(client, capsuleId);
        String state = end.state();
        return "failed".equals(state)
                ? "failed: " + end.failure() + "; findings " + findings(client, "routing")
                : state;
    }

    private static Map<String, String> layerStates(StatusJson status) {
        Map<String, String> states = new HashMap<>();
        for (LayerJson layer : status.layers()) {
            states.put(layer.name(), layer.state());
        }
        return states;
    }
}
