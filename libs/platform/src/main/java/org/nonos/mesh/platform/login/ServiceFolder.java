package org.nonos.mesh.platform.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.process.Processes;

/** The files of the {@link Supervisor}: a jar whose manifest holds the {@link Launch}, its classes, its state and the log. */
record ServiceFolder(Path path) {
    private static final String JAR = "service.jar";
    private static final String CLASSES = "classes.jar";
    private static final String STATE = "state";
    private static final String LOCK = "lock";
    private static final String LAUNCHER = "Mesh-Launcher";
    private static final String DATA = "Mesh-Data";
    private static final String JAVA_HOME = "Mesh-Java-Home";
    private static final Pattern STATE_LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (true|false)");
    private static final long START_PRECISION_MILLIS = 2_000;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private record State(ProcessHandle supervisor, boolean nodeRuns) {}

    ServiceLog log() {
        return new ServiceLog(path.resolve("node.log"));
    }

    /** Returns the command for each login. The launcher looks for another Java if an update has removed this one. */
    List<String> loginCommand(Launch launch) {
        return List.of(
                launch.launcher().toString(),
                "supervise",
                launch.javaHome().toString(),
                path.resolve(JAR).toString());
    }

    /** Returns the command that starts the supervisor now, without a shell. */
    List<String> command(Launch launch) {
        Path java = launch.javaHome().resolve("bin").resolve(OperatingSystem.isWindows() ? "javaw.exe" : "java");
        return List.of(
                java.toString(),
                "-Xmx16m",
                "-Xint",
                "-XX:+UseSerialGC",
                "-jar",
                path.resolve(JAR).toString());
    }

    /** While no supervisor runs. */
    void write(Launch launch) throws IOException {
        PrivateFiles.createFolders(path);
        Files.deleteIfExists(path.resolve(STATE));
        log().rotate();
        Manifest manifest = new Manifest();
        Map.of(
                        "Manifest-Version",
                        "1.0",
                        "Main-Class",
                        Supervisor.class.getName(),
                        "Class-Path",
                        copyClasses(),
                        "Enable-Native-Access",
                        "ALL-UNNAMED",
                        LAUNCHER,
                        launch.launcher().toUri().toString(),
                        DATA,
                        launch.data().toUri().toString(),
                        JAVA_HOME,
                        launch.javaHome().toUri().toString())
                .forEach(manifest.getMainAttributes()::putValue);
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        new JarOutputStream(jar, manifest).close();
        DurableFiles.replace(path.resolve(JAR), jar.toByteArray());
    }

    /** Returns their class path. The original's name changes with each upgrade. */
    private String copyClasses() throws IOException {
        String name = Supervisor.class.getName().replace('.', '/') + ".class";
        String origin = String.valueOf(Supervisor.class.getResource("/" + name)).replace(name, "");
        if (!origin.startsWith("jar:")) {
            return origin;
        }
        try (InputStream jar =
                URI.create(origin.replaceAll("^jar:|!/$", "")).toURL().openStream()) {
            DurableFiles.replace(path.resolve(CLASSES), jar.readAllBytes());
        }
        return CLASSES;
    }

    /** Empty if none is installed. */
    Optional<Launch> launch() throws IOException {
        if (!Files.exists(path.resolve(JAR))) {
            return Optional.empty();
        }
        try (JarFile jar = new JarFile(path.resolve(JAR).toFile())) {
            Attributes values = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new)
                    .getMainAttributes();
            Function<String, Path> read = key -> Path.of(URI.create(String.valueOf(values.getValue(key))));
            return Optional.of(new Launch(read.apply(LAUNCHER), read.apply(DATA), read.apply(JAVA_HOME)));
        } catch (ZipException | IllegalArgumentException e) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.FOREIGN,
                    path.resolve(JAR) + " is damaged; delete it, and run mesh service install");
        }
    }

    FileChannel openLock() throws IOException {
        return PrivateFiles.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** With the supervisor's start time, since a later process may get its number. */
    void report(boolean nodeRuns) throws IOException {
        ProcessHandle self = ProcessHandle.current();
        DurableFiles.replace(
                path.resolve(STATE), (self.pid() + " " + startMillis(self) + " " + nodeRuns).getBytes(UTF_8));
    }

    private static long startMillis(ProcessHandle process) {
        return process.info().startInstant().orElse(Instant.EPOCH).toEpochMilli();
    }

    private Optional<State> state() throws IOException {
        Matcher line =
                STATE_LINE.matcher(Files.exists(path.resolve(STATE)) ? Files.readString(path.resolve(STATE)) : "");
        return line.matches()
                ? ProcessHandle.of(Long.parseLong(line.group(1)))
                        .filter(it ->
                                Math.abs(startMillis(it) - Long.parseLong(line.group(2))) <= START_PRECISION_MILLIS)
                        .map(it -> new State(it, Boolean.parseBoolean(line.group(3))))
                : Optional.empty();
    }

    boolean nodeRuns() throws IOException {
        return state().filter(State::nodeRuns).isPresent();
    }

    /** After {@link #write}, until the supervisor has reported. */
    void awaitStart() throws InterruptedException {
        for (long began = System.nanoTime(); !Files.exists(path.resolve(STATE)); Thread.sleep(50)) {
            if (System.nanoTime() - began > START_TIMEOUT.toNanos()) {
                throw new ServiceFailure(
                        ServiceFailure.Kind.REFUSED,
                        "the service did not start; to see why, run java -jar \"" + path.resolve(JAR) + "\"");
            }
        }
    }

    /** Returns once the supervisor and its node have ended. */
    void stop() throws IOException {
        state().ifPresent(it -> Processes.stop(it.supervisor(), STOP_TIMEOUT));
    }

    /** The log stays. */
    void delete() throws IOException {
        for (String name : List.of(JAR, CLASSES, STATE, LOCK)) {
            Files.deleteIfExists(path.resolve(name));
        }
    }
}
