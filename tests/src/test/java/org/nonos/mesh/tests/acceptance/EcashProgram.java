package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.run.FreePorts;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A program of examples/ecash-wallet, the wallet or the test mint, in a process of its own. */
final class EcashProgram implements AutoCloseable {

    private static final Path SOURCE = Path.of("../examples/ecash-wallet");
    private static final Path HOME = Path.of("target", "ecash-wallet").toAbsolutePath();
    private static final ObjectMapper JSON = new ObjectMapper();

    private final int port = FreePorts.tcp();
    private final Path addressFile;
    private final ProcessBuilder command;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private @Nullable Process process;

    /** @param folder for its file */
    EcashProgram(Path folder, String script, String... more) throws IOException {
        addressFile = folder.resolve(port + ".json.url");
        command = new ProcessBuilder("node", script, "--port=" + port, "--file=" + folder.resolve(port + ".json"))
                .directory(HOME.toFile())
                .redirectError(folder.resolve(port + ".log").toFile());
        command.command().addAll(List.of(more));
    }

    /** Copies the example and fetches what its lock file pins; answers why that is not possible. */
    static Optional<String> install() throws IOException {
        Files.createDirectories(HOME);
        try (Stream<Path> files = Files.list(SOURCE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, HOME.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        try {
            Typed npm = npm("ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline");
            return npm.status() == 0 ? Optional.empty() : Optional.of(npm.err());
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    static Typed npm(String... words) throws IOException {
        return Typed.other(Stream.concat(Stream.<Object>of("timeout", 300, "npm", "--prefix", HOME), Stream.of(words))
                .toArray());
    }

    /** A wallet's has a secret, once it has started. */
    String url() throws IOException {
        return Files.exists(addressFile) ? Files.readString(addressFile).strip() : "http://127.0.0.1:" + port;
    }

    void start() throws IOException {
        process = command.start();
        assertThat(process.inputReader().readLine()).startsWith("listening");
    }

    void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** @param body empty for a GET */
    HttpResponse<String> send(String path, String body) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(url() + path))
                        .timeout(Duration.ofSeconds(30))
                        .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    JsonNode call(String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return JSON.readTree(answer.body());
    }

    @Override
    public void close() {
        kill();
        http.shutdownNow();
    }
}
