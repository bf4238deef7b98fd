package org.nonos.mesh.tests.observability;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.run.FreePorts;

/**
 * A Prometheus that runs with the repository's own configuration files. Two things differ from a deployment: the
 * targets file names the node under test, and the intervals are two seconds, so that a test need not wait minutes.
 */
final class LivePrometheus implements AutoCloseable {

    private final Process process;
    private final PrometheusApi api;

    private LivePrometheus(Process process, PrometheusApi api) {
        this.process = process;
        this.api = api;
    }

    /**
     * @param folder an empty folder for its configuration, data and log
     * @param targets content of the one file under targets/
     */
    static LivePrometheus start(Path folder, String targets) throws IOException {
        copy(Observability.PROMETHEUS, folder.resolve("etc"));
        Path etc = folder.resolve("etc");
        for (Path file : Observability.files(etc.resolve("targets"), ".yml")) {
            Files.delete(file);
        }
        Files.writeString(etc.resolve("targets/test.yml"), targets);
        Path config = etc.resolve("prometheus.yml");
        Files.writeString(
                config,
                Files.readString(config)
                        .replaceAll("(scrape|evaluation)_interval: 15s", "$1_interval: 2s")
                        .replace("scrape_timeout: 10s", "scrape_timeout: 2s"));
        int port = FreePorts.tcp();
        Process process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
        return new LivePrometheus(process, new PrometheusApi(port));
    }

    PrometheusApi api() {
        return api;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.createDirectories(to);
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    static String target(String hostPort, String node, String service) {
        return "- targets: [\"%s\"]%n  labels: {node: %s, service: %s}%n".formatted(hostPort, node, service);
    }

    static String targets(List<String> entries) {
        return String.join("", entries);
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        api.close();
    }
}
