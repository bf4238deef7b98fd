package org.nonos.mesh.benchmarks.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.benchmarks.Jars;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.benchmarks.Samples;
import org.nonos.mesh.benchmarks.node.Waiting;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.demo.DemoMesh;

/** The examples on a node, by REST. Run from the repository's root; needs what the tests of capsules need, Maven and ab. */
public final class CapsuleRuns {

    private static final int RUNS = 12;

    /** Until both nodes have verified a publication. */
    static final long PAUSE_MILLIS = 2_000;

    private static final String MEBIBYTES = "64";

    private final Path folder;
    private final NodeClient node;

    CapsuleRuns(Path folder, NodeClient node) {
        this.folder = folder;
        this.node = node;
    }

    /** Markdown tables. */
    public static String run() throws Exception {
        Path home = Files.createTempDirectory("mesh-benchmark-");
        try (DemoMesh mesh = new DemoMesh(home, 2, true)) {
            Waiting.linked(mesh);
            CapsuleRuns runs = new CapsuleRuns(home, mesh.node(1).client());
            return runs.programs().markdown()
                    + runs.firstRuns().markdown()
                    + runs.requests().markdown()
                    + runs.besideHostile().markdown();
        }
    }

    private Report programs() throws Exception {
        Path jars = folder.resolve("graal");
        command(
                "mvn",
                "-q",
                "-f",
                "tools/benchmarks/graalwasm",
                "dependency:copy-dependencies",
                "-DincludeScope=runtime",
                "-Dmdep.stripVersion",
                "-DoutputDirectory=" + jars);
        Report report = new Report(
                "Programs: median of " + RUNS + " runs (the first)",
                "program",
                "native",
                "capsule",
                "GraalWasm",
                "capsule / native");
        for (String name : List.of("sha256", "hello")) {
            Path source = Path.of("examples", name + ".c");
            Path binary = folder.resolve(name);
            command("clang", "-O2", source, "-lm", "-o", binary);
            Path module = compiled(source, name + ".wasm");
            String id = publish(module);
            String expected = command(binary, MEBIBYTES);
            List<Double> natively = new ArrayList<>();
            List<Double> asCapsule = new ArrayList<>();
            for (int i = 0; i < RUNS; i++) {
                natively.add(seconds(() -> command(binary, MEBIBYTES), expected));
                asCapsule.add(seconds(() -> output(begin(id)), expected));
            }
            report.row(
                    name,
                    figure(natively),
                    figure(asCapsule),
                    figure(onGraal(jars, module)),
                    String.format(Locale.ROOT, "%.1f", median(asCapsule) / median(natively)));
        }
        return report;
    }

    /** Each copy is another capsule, and so gets a sandbox of its own. */
    private Report firstRuns() throws Exception {
        String expected = command(folder.resolve("hello"), MEBIBYTES);
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < RUNS; i++) {
            String id = publish(Files.copy(folder.resolve("hello.wasm"), folder.resolve("hello-" + i + ".wasm")));
            Thread.sleep(PAUSE_MILLIS);
            times.add(seconds(() -> output(begin(id)), expected));
        }
        return new Report("First runs of " + RUNS + " capsules", "program", "median", "worst")
                .row(
                        "hello",
                        String.format(Locale.ROOT, "%.3f s", median(times)),
                        String.format(Locale.ROOT, "%.3f s", Collections.max(times)));
    }

    private static List<Double> onGraal(Path jars, Path module) throws Exception {
        return command(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        "-XX:+UnlockExperimentalVMOptions",
                        "-XX:+EnableJVMCI",
                        "--upgrade-module-path=" + jars.resolve("compiler.jar"),
                        "--module-path=" + jars,
                        "--add-modules=org.graalvm.polyglot",
                        "--enable-native-access=org.graalvm.truffle",
                        Jars.options("access-options"),
                        "tools/benchmarks/graalwasm/OnGraalWasm.java",
                        module,
                        MEBIBYTES,
                        RUNS)
                .lines()
                .map(Double::valueOf)
                .toList();
    }

    private Report requests() throws Exception {
        Path zip = folder.resolve("web.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (Path file : List.of(
                    compiled(Path.of("examples/web/main.c"), "main.wasm"), Path.of("examples/web/capsule.json"))) {
                out.putNextEntry(new ZipEntry(file.getFileName().toString()));
                Files.copy(file, out);
            }
        }
        String url = "http://127.0.0.1:"
                + node.post("capsules/" + publish(zip) + "/service", "{}")
                        .path("localPort")
                        .asInt(0) + "/";
        Report report = new Report(
                "A web capsule at its local port, four requests at once",
                "seconds",
                "requests a second",
                "p50, ms",
                "p99, ms");
        for (int from = 0; from < 60; from += 15) {
            String said = command("ab", "-q", "-k", "-c", 4, "-t", 15, "-n", 1_000_000, "-H", "Host: web.mesh", url);
            if (said.contains("Non-2xx") || !after("Failed requests:", said).equals("0")) {
                throw new IOException(said);
            }
            report.row(
                    from + " to " + (from + 15),
                    after("Requests per second:", said),
                    after("50%", said),
                    after("99%", said));
        }
        return report;
    }

    private static String after(String label, String text) {
        return text.substring(text.indexOf(label) + label.length()).strip().split("\\s", 2)[0];
    }

    private Report besideHostile() throws Exception {
        String endless = publish(compiled(
                Files.writeString(folder.resolve("endless.c"), "int main() { for (volatile int i;;) i++; }"),
                "endless.wasm"));
        Report report = new Report("GET /api/v1/peers", "while", "p50", "p99", "links");
        answers();
        row(report, "idle", answers());
        List<String> runs = List.of(begin(endless), begin(endless));
        row(report, "two endless loops run", answers());
        if (!runs.stream()
                .allMatch(run -> node.get(run).path("state").asString("").equals("running"))) {
            throw new IOException("the loops ended too early");
        }
        return report;
    }

    private Samples answers() throws InterruptedException {
        Samples millis = new Samples();
        for (int i = 0; i < 300; i++) {
            long begun = System.nanoTime();
            node.get("peers");
            millis.add((System.nanoTime() - begun) / 1e6);
            TimeUnit.MILLISECONDS.sleep(20);
        }
        return millis;
    }

    private void row(Report report, String when, Samples millis) {
        report.row(
                when,
                Math.round(millis.median()) + " ms",
                Math.round(millis.quantile(0.99)) + " ms",
                String.valueOf(Collections.frequency(node.get("peers").findValuesAsString("linked"), "true")));
    }

    Path compiled(Path source, String name) throws Exception {
        command("clang", "--target=wasm32-wasi", "-O2", source, "-lm", "-o", folder.resolve(name));
        return folder.resolve(name);
    }

    String publish(Path file) throws IOException {
        return node.publish(file, file.getFileName().toString(), "1")
                .path("capsule")
                .path("capsuleId")
                .asString("");
    }

    private String begin(String program) {
        return begin(program, List.of(MEBIBYTES));
    }

    String begin(String program, List<String> arguments) {
        return "runs/"
                + node.send(RunApi.start(program, new byte[0], new RunOptions(arguments, "", null, null)))
                        .runId();
    }

    String output(String run) throws IOException {
        node.get(run + "?wait=true");
        try (InputStream output = node.bytes(run + "/output")) {
            return new String(output.readAllBytes(), UTF_8);
        }
    }

    static double seconds(Callable<String> work, String expected) throws Exception {
        long begun = System.nanoTime();
        String output = work.call();
        if (!output.equals(expected)) {
            throw new IOException("expected " + expected + " and got " + output);
        }
        return (System.nanoTime() - begun) / 1e9;
    }

    static double median(List<Double> values) {
        Samples samples = new Samples();
        values.forEach(samples::add);
        return samples.median();
    }

    private static String figure(List<Double> seconds) {
        return String.format(Locale.ROOT, "%.3f s (%.3f)", median(seconds), seconds.getFirst());
    }

    static String command(Object... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Stream.of(words).map(Object::toString).toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(words[0] + " failed: " + said);
        }
        return said;
    }
}
