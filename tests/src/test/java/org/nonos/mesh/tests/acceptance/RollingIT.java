package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.FreePorts;

/** Four servers, each a node, a {@code mesh follow} process and a web service, stand behind nginx while node 1 publishes. */
class RollingIT {

    private static final String LABEL = "stable.shop";
    private static final int SERVERS = 4;

    /** The service answers with one write, and a bad release dies a second after it has begun to answer. */
    private static final String APPLICATION = """
            import socket, sys, time
            server = socket.create_server(("127.0.0.1", int(sys.argv[1])))
            server.settimeout(0.1)
            end = time.time() + (1 if "VERSION" == "bad" else 900)
            while time.time() < end:
                try:
                    with server.accept()[0] as client:
                        client.recv(4096)
                        client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\nVERSION")
                except OSError:
                    pass
            sys.exit("Cannot find module")
            """;

    private static final String RESTART = """
            echo "$MESH_CAPSULE_VERSION" >>"$MESH_OUTPUT.starts"
            kill "$(cat "$MESH_OUTPUT.pid")" 2>/dev/null
            sleep 1
            python3 "$MESH_OUTPUT/app.py" PORT &
            echo $! >"$MESH_OUTPUT.pid"
            """;

    @TempDir
    Path work;

    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final Map<String, Integer> answers = new ConcurrentHashMap<>();
    private TestNode publisher;

    @Test
    void everyRequestIsAnsweredThroughAGoodReleaseAndABadOne() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/sbin/nginx")), "skipped without nginx");
        while (ports.size() <= SERVERS) {
            ports.add(FreePorts.tcp());
        }
        try (TestMesh mesh = TestMesh.of(SERVERS + 1)
                        .settings("--mesh.gateway.metrics-show-names=true")
                        .start();
                ScheduledExecutorService visitor = Executors.newSingleThreadScheduledExecutor()) {
            mesh.awaitLinked();
            publisher = mesh.node(1);
            String first = publish("one");
            for (int server = 1; server <= SERVERS; server++) {
                follow(mesh.node(server + 1), server);
            }
            startNginx();
            awaitRollout(first, "3min").done();
            Future<?> visits = visitor.scheduleWithFixedDelay(
                    () -> answers.merge(visit(), 1, Integer::sum), 0, 20, TimeUnit.MILLISECONDS);

            String good = publish("two");
            awaitRollout(good, "3min").done();
            aBadReleaseStartsOnOneServer(good);

            visits.cancel(false);
            assertThat(answers)
                    .containsKeys("200 one", "200 two")
                    .allSatisfy((answer, _) -> assertThat(answer).startsWith("200 "));
            neitherAKilledCommandNorADeadServiceCounts(good);
        }
    }

    private void aBadReleaseStartsOnOneServer(String good) throws IOException {
        Typed failed = awaitRollout(publish("bad"), "3min");
        assertThat(failed.status()).as(failed.toString()).isEqualTo(ExitCode.FAILED);
        assertThat(failed.out()).contains("the command of --health ended with status");
        await().atMost(TestMesh.LIMIT)
                .until(() -> publisher.client().send(ReportApi.status(LABEL)).servers().stream()
                                .filter(it -> String.valueOf(it.reason()).contains("has refused the release"))
                                .count()
                        == SERVERS - 1);
        assertThat(publisher
                        .mesh("rollout", "promote", LABEL, "next.shop", "--if-complete")
                        .refused())
                .contains("has failed");
        await().atMost(TestMesh.LIMIT)
                .until(() -> get(publisher.client().url().resolve("/actuator/prometheus"))
                        .lines()
                        .anyMatch(it -> it.matches("mesh_gateway_rollout_failed.*stable.shop.* 1.0")));

        publisher.mesh("rollout", "undo", LABEL, "--last-good").done();

        awaitRollout(good, "3min").done();
        assertThat(IntStream.rangeClosed(1, SERVERS)
                        .mapToObj(it -> contentOf(
                                        work.resolve("web-" + it + ".starts").toFile())
                                .replace('\n', ' ')
                                .strip()))
                .containsExactlyInAnyOrder("one two", "one two", "one two", "one two bad two");
        assertThat(publisher.mesh("rollout", "history", LABEL).done())
                .containsPattern("(?s)complete.*complete.*failed.*complete");
    }

    private void neitherAKilledCommandNorADeadServiceCounts(String good) throws InterruptedException {
        processes.getFirst().destroyForcibly().waitFor();
        Typed unconfirmed = awaitRollout(good, "8s");
        assertThat(unconfirmed.status()).as(unconfirmed.toString()).isEqualTo(ExitCode.CANNOT_TELL);

        serviceOf(2).orElseThrow().destroy();

        assertThat(awaitRollout(good, "3min").out()).contains("web-2: the service is not healthy");
    }

    private String publish(String version) throws IOException {
        Path build = Files.createDirectories(work.resolve("build"));
        Files.writeString(build.resolve("app.py"), APPLICATION.replace("VERSION", version));
        return publisher
                .mesh("capsule", "publish", build, "--as", LABEL, "--version-label", version)
                .id();
    }

    private void follow(TestNode node, int server) throws IOException {
        node.mesh(
                        "name",
                        "add",
                        "shop",
                        publisher.client().send(ZoneApi.show("shop")).link())
                .done();
        String name = "web-" + server;
        ProcessBuilder command = new ProcessBuilder(
                "../mesh",
                "follow",
                LABEL,
                "--data=" + node.folder(),
                "--url=" + node.client().url(),
                "--token-file=" + node.folder().resolve("gateway/admin-token"),
                "--output=" + work.resolve(name),
                "--atomic",
                "--rolling",
                "--report",
                "--report-as=" + name,
                "--report-output",
                "--settle=3s",
                "--exec=" + RESTART.replace("PORT", String.valueOf(ports.get(server))),
                "--health=curl -fsS --noproxy '*' http://127.0.0.1:" + ports.get(server));
        processes.add(command.redirectErrorStream(true)
                .redirectOutput(work.resolve(name + ".log").toFile())
                .start());
    }

    /** The releases settle sooner than nginx's default pause for a failed server ends, so that pause is switched off. */
    private void startNginx() throws IOException {
        String servers = ports.stream()
                .skip(1)
                .map(it -> "server 127.0.0.1:" + it + " max_fails=0;")
                .collect(Collectors.joining(" "));
        Files.writeString(
                work.resolve("conf"),
                "daemon off; master_process off; pid pid; events {} http { access_log off; upstream shop { %s } server { listen 127.0.0.1:%d; location / { proxy_pass http://shop; } } }"
                        .formatted(servers, ports.getFirst()));
        processes.add(new ProcessBuilder("/usr/sbin/nginx", "-p", work.toString(), "-c", "conf", "-e", "log").start());
    }

    private Typed awaitRollout(String capsule, String timeout) {
        return publisher.mesh(
                "rollout",
                "status",
                LABEL,
                "--wait",
                "--capsule",
                capsule,
                "--machines",
                SERVERS,
                "--timeout",
                timeout);
    }

    private String visit() {
        try {
            return "200 " + get(URI.create("http://127.0.0.1:" + ports.getFirst()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String get(URI address) throws IOException {
        try (InputStream body = address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    private Optional<ProcessHandle> serviceOf(int server) {
        File file = work.resolve("web-" + server + ".pid").toFile();
        return file.exists() ? ProcessHandle.of(Long.parseLong(contentOf(file).strip())) : Optional.empty();
    }

    @AfterEach
    void stopProcesses() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        for (int server = 1; server <= SERVERS; server++) {
            serviceOf(server).ifPresent(ProcessHandle::destroy);
            File log = work.resolve("web-" + server + ".log").toFile();
            System.out.println(log.exists() ? contentOf(log) : "");
        }
    }
}
