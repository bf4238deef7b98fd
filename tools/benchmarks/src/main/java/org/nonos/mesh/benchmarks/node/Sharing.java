package org.nonos.mesh.benchmarks.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.benchmarks.Samples;
import org.nonos.mesh.ctl.demo.DemoMesh;

/** {@code share} with {@code get} beside {@code capsule publish} with {@code capsule fetch}: whole commands, from file to file. */
public final class Sharing {
    private final DemoMesh mesh;
    private final Path sent;
    private final Path received;
    private int seed;

    @FunctionalInterface
    private interface Method {
        /** Returns the commands' seconds, and removes what they have stored. */
        double send() throws IOException, InterruptedException;
    }

    private Sharing(DemoMesh mesh, Path home) {
        this.mesh = mesh;
        this.sent = home.resolve("sent");
        this.received = home.resolve("received");
    }

    /** @param bytes of the smaller file; the other has ten times as many */
    public static Report run(long bytes, int runs) throws IOException, InterruptedException {
        Report report = new Report(
                "Sharing beside publishing, median of " + runs + " runs",
                "nodes",
                "way",
                bytes / 1_000_000 + " MB",
                "speed ratio",
                bytes / 100_000 + " MB",
                "speed ratio",
                "time for ten times the size");
        for (int nodes : List.of(2, 5)) {
            Path home = Files.createTempDirectory("mesh-benchmark-");
            try (DemoMesh mesh = new DemoMesh(home, nodes, true)) {
                Waiting.linked(mesh);
                new Sharing(mesh, home).measure(bytes, runs, report);
            }
        }
        return report;
    }

    private void measure(long bytes, int runs, Report report) throws IOException, InterruptedException {
        Map<String, Method> methods = new LinkedHashMap<>();
        methods.put("publish, fetch", this::publish);
        methods.put("share, get from the owner", () -> share(0));
        if (mesh.nodes().size() > 2) {
            mesh(1, "mirror", "use", mesh(3, "mirror", "invite", "--quota", "100G"));
            methods.put("share to a mirror, get from it", () -> share(1));
        }
        medians(methods.values(), 3 * bytes, 1);
        List<Double> small = medians(methods.values(), bytes, runs);
        List<Double> large = medians(methods.values(), 10 * bytes, runs);
        List<String> names = List.copyOf(methods.keySet());
        for (int i = 0; i < names.size(); i++) {
            report.row(
                    String.valueOf(mesh.nodes().size()),
                    names.get(i),
                    format("%.1f s", small.get(i)),
                    format("%.2f", small.getFirst() / small.get(i)),
                    format("%.1f s", large.get(i)),
                    format("%.2f", large.getFirst() / large.get(i)),
                    format("%.1f ×", large.get(i) / small.get(i)));
        }
    }

    /** The methods take turns, so that other load on the machine hits all alike. */
    private List<Double> medians(Collection<Method> methods, long bytes, int runs)
            throws IOException, InterruptedException {
        Map<Method, Samples> seconds = new LinkedHashMap<>();
        for (int run = 0; run < runs; run++) {
            Transfer.writeRandom(sent, bytes, ++seed);
            for (Method method : methods) {
                seconds.computeIfAbsent(method, _ -> new Samples()).add(method.send());
                if (Files.mismatch(sent, received) >= 0) {
                    throw new IllegalStateException("the received bytes differ");
                }
                Files.delete(received);
            }
        }
        return seconds.values().stream().map(Samples::median).toList();
    }

    /** Waiting for the manifest's gossip is not counted. */
    private double publish() throws IOException, InterruptedException {
        long start = System.nanoTime();
        String id = mesh(1, "capsule", "publish", sent.toString())
                .replace("capsule", "")
                .strip();
        double seconds = Transfer.seconds(start);
        Waiting.until("the manifest has arrived", () -> Transfer.knows(mesh.node(2), id));
        start = System.nanoTime();
        mesh(2, "capsule", "fetch", id, "-o", received.toString());
        seconds += Transfer.seconds(start);
        mesh.node(1).client().send(CapsuleApi.remove(id));
        mesh.node(2).client().send(CapsuleApi.remove(id));
        return seconds;
    }

    private double share(int copies) throws IOException, InterruptedException {
        long start = System.nanoTime();
        String link = mesh(1, "share", sent.toString(), "--copies", String.valueOf(copies));
        mesh(2, "get", link, "-o", received.toString());
        double seconds = Transfer.seconds(start);
        mesh(1, "withdraw", link);
        return seconds;
    }

    private String mesh(int node, String... words) throws IOException, InterruptedException {
        return MeshCommand.run(mesh.node(node), words);
    }

    private static String format(String pattern, double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}
