package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * Ships small trees that have the shapes of real applications, and runs them on the follower. Each tree has a program {@code run}
 * that prints its version, and that works only if the links have arrived as links. {@code tests/rollouts/real-software} ships the real ones.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeployIT {
    private static final String OWN_FOLDER = "\"$(dirname \"$(readlink -f \"$0\")\")\"";
    private static final String RESTART =
            "\"$MESH_OUTPUT/run\" >>\"$MESH_OUTPUT.log\" && test ! -e \"$MESH_OUTPUT/crashes\"";

    /** Each entry is a link ({@code path -> target}), a script ({@code path: command}), or the path of the file with the version. */
    private static final Map<String, List<String>> SHAPES = Map.of(
            "node",
                    List.of(
                            "node_modules/tool/package.json",
                            "node_modules/tool/bin/cli: cat " + OWN_FOLDER + "/../package.json",
                            "node_modules/.bin/tool -> ../tool/bin/cli",
                            "run -> node_modules/.bin/tool"),
            "venv",
                    List.of(
                            "lib/site-packages/shop.py",
                            "lib/site-packages/__pycache__/shop.cpython-311.pyc",
                            "lib64 -> lib",
                            "bin/python3 -> /bin/sh",
                            "bin/python -> python3",
                            "run: cd " + OWN_FOLDER
                                    + " && bin/python -c 'cd lib64/site-packages; cat shop.py; echo $$ >__pycache__/shop.cpython-311.pyc'"),
            "conda",
                    List.of(
                            "lib/libshop.so.1.2",
                            "lib/libshop.so.1 -> libshop.so.1.2",
                            "lib/libshop.so -> libshop.so.1",
                            "share/terminfo/x/xterm",
                            "lib/terminfo -> ../share/terminfo",
                            "run: cd " + OWN_FOLDER
                                    + "/lib && test -L terminfo && test libshop.so -ef libshop.so.1.2 && cat libshop.so"),
            "jlink",
                    List.of(
                            "shop.jar",
                            "runtime/legal/java.base/LICENSE",
                            "runtime/legal/java.xml/LICENSE -> ../java.base/LICENSE",
                            "runtime/bin/java: cat " + OWN_FOLDER + "/../../shop.jar",
                            "run -> runtime/bin/java"));

    @TempDir
    Path work;

    private final List<Thread> follows = new ArrayList<>();
    private TestMesh mesh;
    private TestNode publisher;
    private TestNode server;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(2).start();
        publisher = mesh.node(1);
        server = mesh.node(2);
        mesh.awaitLinked();
    }

    @AfterEach
    void endFollows() throws InterruptedException {
        for (Thread command : follows) {
            command.interrupt();
            command.join();
        }
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    @Test
    void applicationsRunAreUpdatedAndGoBack() throws Exception {
        for (String shape : SHAPES.keySet()) {
            ship("stable." + shape, "1", SHAPES.get(shape));
            follow(shape);
        }
        for (String shape : SHAPES.keySet()) {
            status("stable." + shape).done();
            ship("stable." + shape, "2", SHAPES.get(shape));
        }
        for (String shape : SHAPES.keySet()) {
            status("stable." + shape).done();
            publisher.mesh("rollout", "undo", "stable." + shape).done();
        }
        for (String shape : SHAPES.keySet()) {
            status("stable." + shape).done();
            assertThat(work.resolve(shape + ".log")).hasContent("1\n2\n1");
        }
    }

    @Test
    void thePublisherLearnsOfEachBadReleaseAndItsRepairArrives() throws Exception {
        String name = "stable.shop";
        ship(name, "0", List.of("run: exit 3"));
        follow("shop");
        assertRefused(status(name), "--check ended with status 3");
        assertThat(work.resolve("shop")).doesNotExist();
        ship(name, "1", List.of("run: echo 1"));
        status(name).done();
        ship(name, "2", List.of("run: echo 2", "crashes"));
        assertRefused(status(name), "put back and started again");
        ship(name, "3", List.of("run: echo 3", "notes: true"));
        status(name).done();
        ship(name, "4", List.of("run: echo 3", "notes: true"));
        status(name).done();

        assertThat(publisher.mesh("rollout", "promote", name, "stabel.shop").err())
                .contains("is a new label");
        assertThat(work.resolve("shop.log")).hasContent("1\n2\n1\n3");
    }

    private static void assertRefused(Typed status, String reason) {
        assertThat(status.status()).as("%s", status).isEqualTo(ExitCode.FAILED);
        assertThat(status.out() + status.err()).contains(reason);
    }

    private Typed status(String name) {
        return publisher.mesh("rollout", "status", name, "--wait", "--timeout=" + TestMesh.LIMIT.toSeconds() + "s");
    }

    /** The build is deleted afterwards, so that nothing on the follower can use it. */
    private void ship(String name, String version, List<String> entries) throws IOException {
        Path build = work.resolve("build");
        for (String entry : entries) {
            String[] parts = entry.split(" -> |: ", 2);
            Path path = build.resolve(parts[0]);
            Files.createDirectories(path.getParent());
            if (parts.length == 1) {
                Files.writeString(path, version + "\n");
            } else if (entry.contains(" -> ")) {
                Files.createSymbolicLink(path, Path.of(parts[1]));
            } else {
                UnixModes.makeExecutable(Files.writeString(path, "#!/bin/sh\n" + parts[1] + "\n"));
            }
        }
        List<Object> words = new ArrayList<>(
                List.of("capsule", "publish", build, "--as", name, "--retain=3", "--version-label", version));
        if (entries.stream().anyMatch(it -> it.contains(" -> /"))) {
            words.add("--keep-links");
        }
        publisher.mesh(words.toArray()).done();
        FileTrees.delete(build);
    }

    private void follow(String zone) {
        server.mesh(
                        "name",
                        "add",
                        zone,
                        publisher.client().send(ZoneApi.find(zone)).link())
                .done();
        Thread command = Thread.ofPlatform()
                .start(() -> server.mesh(
                        "follow",
                        "stable." + zone,
                        "-o",
                        work.resolve(zone),
                        "--atomic",
                        "--report",
                        "--allow-outside-links=" + zone.equals("venv"),
                        "--check",
                        "./run >/dev/null",
                        "--exec",
                        RESTART));
        follows.add(command);
    }
}
