package org.nonos.mesh.benchmarks.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.benchmarks.Jars;
import org.nonos.mesh.benchmarks.ProcessFigures;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.benchmarks.state.FilledStore;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.ctl.run.NodeProcess;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** Fills all large tables of a node at once, reads them through REST, and reports the memory of each process. The kernel kills one that exceeds its limit. */
public final class FullTables {
    private static final String REALM = "--mesh.realm=" + FilledStore.REALM;
    private static final long SETTLE_MILLIS = 10_000;
    private static final int SMALLEST_NODE_MIB = 384;
    private static final int SMALLEST_HEAP_MIB = 124;
    private static final int SMALLEST_NODE_RECORDS = 550;

    private final Report report = new Report("Full tables", "node", "measure", "result");

    private final MemoryGroups groups;

    private FullTables(MemoryGroups groups) {
        this.groups = groups;
    }

    public static Report run(Path filledStore) throws IOException, InterruptedException {
        try (MemoryGroups groups = new MemoryGroups()) {
            FullTables tables = new FullTables(groups);
            tables.sixServices(filledStore);
            tables.smallestNode(filledStore);
            return tables.report;
        }
    }

    /** All records come from one introducer, whose share is otherwise an eighth. */
    private static List<String> roomFor(int records) {
        return List.of(
                "--mesh.discovery.limits.max-records=" + records,
                "--mesh.discovery.limits.max-records-per-introducer=" + records);
    }

    private void smallestNode(Path filledStore) throws IOException, InterruptedException {
        int port = FreePorts.tcp();
        List<String> settings = new ArrayList<>(LocalApi.arguments(port));
        settings.addAll(roomFor(SMALLEST_NODE_RECORDS));
        settings.add(REALM);
        Stream.of(
                        "loopback=true",
                        "beacon-enabled=false",
                        "port-mapping=false",
                        "link-port=0",
                        "admin-port=0",
                        "socks-port=0")
                .forEach(setting -> settings.add("--mesh.gateway." + setting));
        Path home = Files.createTempDirectory("mesh-benchmark-");
        Path folder = home.resolve("node");
        startSmallest(folder, settings).stop();
        FilledStore.copy(filledStore, folder);
        NodeProcess node = startSmallest(folder, settings);
        try (LocalApi api = new LocalApi(folder.resolve("local-token"), _ -> port)) {
            fillAndRead("smallest", api, folder);
            memory("smallest", node.pid(), SMALLEST_NODE_MIB);
        } finally {
            node.stop();
        }
        FileSystemUtils.deleteRecursively(home);
    }

    private NodeProcess startSmallest(Path folder, List<String> settings) throws IOException {
        NodeProcess node = NodeProcess.launch(folder, NodeProcess.foreground(folder, settings, SMALLEST_HEAP_MIB));
        groups.limit(node.pid(), SMALLEST_NODE_MIB);
        Waiting.until("the node is ready", node::isReady);
        return node;
    }

    private void sixServices(Path filledStore) throws IOException, InterruptedException {
        Function<Layer, List<String>> settings = layer -> Stream.concat(
                        Stream.of(REALM),
                        layer == Layer.DISCOVERY ? roomFor(TableFiller.NODES).stream() : Stream.empty())
                .toList();
        try (SixProcesses six = SixProcesses.inTemporaryFolder()) {
            six.start(FullTables::containerOptions, settings);
            Waiting.until("the services are ready", six::ready);
            six.stop();
            FilledStore.copy(filledStore, six.folder());
            six.start(FullTables::containerOptions, settings);
            for (Layer layer : Layer.values()) {
                groups.limit(six.pid(layer), composeMib(layer));
            }
            Waiting.until("the services are ready", six::ready);
            try (LocalApi api = six.localApi()) {
                fillAndRead("six services", api, six.folder());
            }
            for (Layer layer : Layer.values()) {
                memory(layer.id(), six.pid(layer), composeMib(layer));
            }
        }
    }

    private static int composeMib(Layer layer) {
        return switch (layer) {
            case GATEWAY -> 832;
            case STATE -> 640;
            case DISCOVERY, TRUST, ROUTING, GOSSIP -> 384;
        };
    }

    private static List<String> containerOptions(Layer layer) {
        boolean control = layer == Layer.DISCOVERY || layer == Layer.TRUST || layer == Layer.ROUTING;
        return List.of(
                "-XX:MaxRAM=" + composeMib(layer) + "m",
                "-XX:+UnlockDiagnosticVMOptions",
                Jars.options("container-options"),
                Jars.options("memory-options"),
                Jars.options(control ? "control-options" : "compiler-options"));
    }

    private void fillAndRead(String name, LocalApi api, Path folder) throws IOException, InterruptedException {
        TableFiller filler = new TableFiller(api.channels());
        filler.fill();
        Thread.sleep(SETTLE_MILLIS);
        try (NodeClient client = NodeClient.ofDataFolder(folder, "")) {
            row(name, "REST", EveryList.read(client, folder, filler.someNode()));
            JsonNode status = client.get("status");
            row(
                    name,
                    "entries",
                    status.path("layers")
                            .valueStream()
                            .flatMap(FullTables::sizes)
                            .collect(Collectors.joining(", ")));
            row(name, "findings", String.join(", ", status.findValuesAsString("code")));
        }
    }

    private static Stream<String> sizes(JsonNode layer) {
        return Stream.of("nodes", "edges", "evidence", "items remembered", "capsules")
                .filter(layer.path("facts")::has)
                .map(fact -> layer.path("name").asString() + " " + fact + " "
                        + layer.path("facts").path(fact).asString());
    }

    private void memory(String name, long pid, int limitMib) throws IOException, InterruptedException {
        long peakMib = ProcessFigures.peakResidentBytes(pid) >> 20;
        if (peakMib == 0) {
            throw new IllegalStateException("the process \"" + name + "\" has ended");
        }
        row(name, "peak resident memory, MiB", peakMib + " of " + limitMib);
        row(
                name,
                "memory at the end without mapped files, MiB",
                Long.toString(ProcessFigures.anonymousBytes(pid) >> 20));
        row(name, "live heap, MiB", Long.toString(ProcessFigures.liveHeapBytes(pid) >> 20));
    }

    private void row(String name, String measure, String result) {
        System.err.println(name + ": " + measure + ": " + result);
        report.row(name, measure, result);
    }
}
