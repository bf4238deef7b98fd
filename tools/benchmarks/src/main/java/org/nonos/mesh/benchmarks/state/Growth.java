package org.nonos.mesh.benchmarks.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.benchmarks.ProcessFigures;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.benchmarks.flood.Scrape;
import org.nonos.mesh.benchmarks.node.Waiting;
import org.nonos.mesh.ctl.demo.DemoMesh;
import org.nonos.mesh.ctl.demo.DemoNode;
import org.nonos.mesh.ctl.run.FreePorts;
import tools.jackson.databind.JsonNode;

/** Measures what many known capsules cost a real node with default settings, and how fast a newcomer learns of them on loopback. */
public final class Growth {

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(45);
    private static final long POLL_MILLIS = 500;
    private static final int NEWCOMER = 3;

    private final int capsules;
    private final Report report;

    private record Start(double cpuMillis, double heapBytes) {}

    private Growth(int capsules) {
        this.capsules = capsules;
        this.report = new Report("Growth to " + capsules + " capsules", "measure", "result");
    }

    /**
     * @param sources is the number of nodes from which a newcomer catches up: 0, 1 or 2
     * @param roundTrip delays the line to the first source; unless it is zero, the newcomer finds only that source
     * @param stores is a folder in which the filled store is kept for further runs
     */
    public static Report run(int capsules, int sources, Duration roundTrip, Path stores)
            throws IOException, InterruptedException {
        Path filled = FilledStore.in(stores, capsules);
        Growth growth = new Growth(capsules);
        growth.row(
                "disk for each capsule, bytes",
                String.format(Locale.ROOT, "%.0f", Files.size(filled) / (double) capsules));
        int linkPort = FreePorts.tcp();
        try (DelayedLine line = new DelayedLine(linkPort, roundTrip);
                DemoMesh mesh = new DemoMesh(Files.createTempDirectory("mesh-benchmark-"), NEWCOMER, true, number -> {
                    List<String> settings = new ArrayList<>(List.of("--mesh.realm=" + FilledStore.REALM));
                    if (number == 1 && roundTrip.isPositive()) {
                        settings.add("--mesh.gateway.beacon-enabled=false");
                        settings.add("--mesh.gateway.link-port=" + linkPort);
                        settings.add("--mesh.gateway.advertised-endpoints=127.0.0.1:" + line.port());
                    }
                    return settings;
                })) {
            growth.measure(mesh, filled, sources);
        }
        return growth.report;
    }

    private void measure(DemoMesh mesh, Path filled, int sources) throws IOException, InterruptedException {
        DemoNode first = mesh.node(1);
        start(first);
        first.stop();
        Start empty = start(first);
        first.stop();
        FilledStore.copy(filled, first.folder());
        Start full = start(first);
        row(
                "CPU of a start for each capsule, ms",
                String.format(Locale.ROOT, "%.4f", (full.cpuMillis() - empty.cpuMillis()) / capsules));
        row(
                "live heap for each capsule, bytes",
                String.format(Locale.ROOT, "%.0f", (full.heapBytes() - empty.heapBytes()) / capsules));
        findNewest(first);
        if (sources > 1) {
            start(mesh.node(2));
            mesh.node(2).stop();
            first.stop();
            FilledStore.copy(filled, mesh.node(2).folder());
            start(mesh.node(2));
            start(first);
        }
        if (sources > 0) {
            catchUp(first, mesh.node(NEWCOMER), sources);
        }
    }

    private static Start start(DemoNode node) throws IOException, InterruptedException {
        node.start();
        Waiting.until("the node is ready", node::isReady);
        node.client().whileBusy(() -> node.client().get("state"));
        double cpuMillis = cpuMillis(node);
        return new Start(cpuMillis, ProcessFigures.liveHeapBytes(node.pid()));
    }

    private static double cpuMillis(DemoNode node) {
        return ProcessHandle.of(node.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow()
                .toMillis();
    }

    private void findNewest(DemoNode node) {
        double[] millis = new double[FilledStore.PUBLISHERS];
        for (int number = 0; number < millis.length; number++) {
            String publisher =
                    FilledStore.publisherKey(number).nodeId().onionAddress().text();
            long begun = System.nanoTime();
            List<CapsuleJson> newest = node.client()
                    .send(CapsuleApi.list().where("publisher", publisher).page(1, ""))
                    .items();
            millis[number] = (System.nanoTime() - begun) / 1e6;
            if (!newest.getFirst().publisher().equals(publisher)) {
                throw new IllegalStateException("the list shows another publisher's capsule");
            }
        }
        double firstMillis = millis[0];
        Arrays.sort(millis, 1, millis.length);
        row(
                "a publisher's newest capsule through REST, ms",
                String.format(
                        Locale.ROOT,
                        "%.1f, at worst %.1f; the first call %.0f",
                        millis[millis.length / 2],
                        millis[millis.length - 1],
                        firstMillis));
    }

    /** The time runs from the newcomer's first record until both of its roots are the source's. */
    private void catchUp(DemoNode source, DemoNode newcomer, int sources) throws IOException, InterruptedException {
        JsonNode wanted = source.client().get("state");
        start(newcomer);
        newcomer.client()
                .post(
                        "invitations/accept",
                        source.client()
                                .post("invitations", "{}")
                                .asObject()
                                .retain("uri")
                                .toString());
        double cpuBefore = cpuMillis(newcomer);
        double sourceCpuBefore = cpuMillis(source);
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        long begun = System.nanoTime();
        int knownAtFirst = -1;
        for (int polls = 1; ; polls++) {
            JsonNode state = newcomer.client().whileBusy(() -> newcomer.client().get("state"));
            int known = state.path("manifests").asInt() + state.path("receipts").asInt();
            if (knownAtFirst <= 0) {
                knownAtFirst = known;
                begun = System.nanoTime();
            }
            if (Stream.of("manifestsRoot", "receiptsRoot")
                    .allMatch(root -> state.path(root).equals(wanted.path(root)))) {
                break;
            }
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("the newcomer has only " + known + " of " + 2 * capsules + " records");
            }
            if (polls % 20 == 0) {
                System.err.println("the newcomer has " + known + " of " + 2 * capsules + " manifests and receipts");
            }
            Thread.sleep(POLL_MILLIS);
        }
        double timed = capsules - knownAtFirst / 2.0;
        String from = sources == 1 ? "from one source" : "from two sources";
        row(
                "a newcomer's capsules a second, " + from,
                String.format(Locale.ROOT, "%.0f", timed / ((System.nanoTime() - begun) / 1e9)));
        row(
                "its link's round trip, ms",
                newcomer.client().get("peers").findPath("rttMillis").asString());
        row(
                "its bytes for each capsule",
                String.format(
                        Locale.ROOT,
                        "%.0f",
                        Scrape.of(newcomer).sum("mesh_gateway_received_bytes_total", "") / capsules));
        row(
                "its CPU for each capsule, and the first source's, ms",
                String.format(
                        Locale.ROOT,
                        "%.3f and %.3f",
                        (cpuMillis(newcomer) - cpuBefore) / timed,
                        (cpuMillis(source) - sourceCpuBefore) / timed));
        row(
                "its first 200 capsules with a known holder",
                String.format(
                        Locale.ROOT,
                        "%d",
                        newcomer.client().send(CapsuleApi.list().page(200, "")).items().stream()
                                .filter(it -> !it.holders().isEmpty())
                                .count()));
    }

    private void row(String measure, String result) {
        System.err.println(measure + ": " + result);
        report.row(measure, result);
    }
}
