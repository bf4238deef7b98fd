package org.nonos.mesh.tests.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.tests.acceptance.Typed;
import org.testcontainers.DockerClientFactory;

/** What the cluster tests need of this machine. */
public final class DockerHere {

    static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();
    static final List<String> SERVICES = List.of("gateway", "discovery", "trust", "routing", "gossip", "state");

    /** The image that the Dockerfile stands on. Building from jars needs no other. */
    static final String BASE_IMAGE = "eclipse-temurin:25-jre-noble";

    /** CI builds the images in a stage of their own. Even a build that finds every layer cached takes a minute. */
    private static boolean built = Boolean.getBoolean("it.images-built");

    private DockerHere() {}

    /** Why the tests cannot run here, as a sentence; empty when they can. */
    public static Optional<String> missing() {
        if (!DockerClientFactory.instance().isDockerAvailable()) {
            return Optional.of("no Docker engine answers; .ci/run installs and starts one");
        }
        if (!runs("docker-compose", "version") && !runs("docker", "compose", "version")) {
            return Optional.of("there is neither docker-compose nor the compose plugin; .ci/run installs one");
        }
        return SERVICES.stream()
                .filter(service -> !hasJar(service))
                .findFirst()
                .map(service -> service + "-service has no runnable jar; run mvn verify from the top");
    }

    /** Builds them from the jars, as compose does, once for all tests; answers their names. */
    public static synchronized List<String> buildImages() throws IOException {
        if (!built) {
            String compose = hasStandaloneCompose() ? "docker-compose" : "docker compose";
            Typed.other("sh", "-c", "cd .. && MESH_BUILD_IMAGE=" + BASE_IMAGE + " " + compose + " build 2>&1")
                    .done();
            built = true;
        }
        String version = Typed.other("../packaging/version").done();
        return SERVICES.stream()
                .map(service -> "sovereign-mesh/" + service + ":" + version)
                .toList();
    }

    /** docker-compose 1.29 is a program of its own, Compose v2 is docker's plugin. */
    static boolean hasStandaloneCompose() {
        return runs("docker-compose", "version");
    }

    private static boolean hasJar(String service) {
        Path target = REPOSITORY.resolve(service + "-service").resolve("target");
        if (!Files.isDirectory(target)) {
            return false;
        }
        try (Stream<Path> files = Files.list(target)) {
            return files.anyMatch(file -> file.getFileName().toString().endsWith("-exec.jar"));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean runs(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(4, TimeUnit.MINUTES) && process.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
