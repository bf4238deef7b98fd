package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.nonos.mesh.ctl.run.FreePorts;

/** Describes a {@link TestMesh}. Nodes are numbered from 1, and run in this JVM unless they are named as processes. */
public final class MeshBuilder {

    private final int size;
    private IntPredicate isProcess = _ -> false;
    private IntFunction<List<String>> settings = _ -> List.of();
    private Consumer<TestMesh> beforeStart = _ -> {};

    MeshBuilder(int size) {
        this.size = size;
    }

    /** These nodes get a JVM of their own, and so a {@link TestNode#process}. */
    public MeshBuilder processes(Integer... numbers) {
        isProcess = List.of(numbers)::contains;
        return this;
    }

    public MeshBuilder allProcesses() {
        isProcess = _ -> true;
        return this;
    }

    /** @param forAll as {@code --name=value} */
    public MeshBuilder settings(String... forAll) {
        return settings(_ -> List.of(forAll));
    }

    public MeshBuilder settings(IntFunction<List<String>> byNumber) {
        settings = byNumber;
        return this;
    }

    /** For filling data folders, which do not exist yet. */
    public MeshBuilder beforeStart(Consumer<TestMesh> action) {
        beforeStart = action;
        return this;
    }

    /** Returns when all nodes are ready. */
    public TestMesh start() throws IOException {
        TestMesh mesh = stopped();
        try {
            beforeStart.accept(mesh);
            for (TestNode node : mesh.nodes()) {
                node.start();
            }
            mesh.nodes().forEach(TestNode::awaitReady);
            return mesh;
        } catch (IOException | RuntimeException e) {
            mesh.tellLogs();
            mesh.close();
            throw e;
        }
    }

    /** For a test that starts each node itself. */
    public TestMesh stopped() throws IOException {
        Path home = Files.createTempDirectory("mesh-acceptance-");
        String realm = "test-" + UUID.randomUUID();
        int beaconPort = FreePorts.udp();
        List<Integer> linkPorts = new ArrayList<>();
        List<TestNode> nodes = new ArrayList<>();
        for (int number = 1; number <= size; number++) {
            linkPorts.add(FreePorts.tcp());
            List<String> all = new ArrayList<>(List.of(
                    "--mesh.realm=" + realm,
                    "--mesh.gateway.loopback=true",
                    "--mesh.gateway.beacon-port=" + beaconPort,
                    "--mesh.gateway.link-port=" + linkPorts.getLast(),
                    "--mesh.gateway.admin-port=" + FreePorts.tcp(),
                    "--mesh.gateway.socks-port=0"));
            all.addAll(settings.apply(number));
            Path folder = home.resolve("node-" + number);
            nodes.add(
                    isProcess.test(number)
                            ? new ProcessNode(number, folder, all)
                            : new InProcessNode(number, folder, all));
        }
        return new TestMesh(home, nodes, linkPorts, beaconPort);
    }
}
