package org.nonos.mesh.capsule.sandbox;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.nonos.mesh.capsule.runner.Rehearsal;
import org.nonos.mesh.capsule.runner.Runner;
import org.nonos.mesh.capsule.runner.V8Library;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Starts runners as children of this process: the same Java, an empty environment, a bounded heap, and a low priority. */
public final class ChildProcesses implements RunnerPipe.Origin {
    private static final Path NICE = Path.of("/usr/bin/nice");

    private static final String PLAIN_JAR = "jar:file:";
    private static final String IN_JAR = "!/";
    private static final String CACHE = "runner.aot";
    private static final Duration RECORDING = Duration.ofMinutes(30);
    private static final List<String> FLAGS = List.of(
            "-Xms16m",
            "-Xmx448m",
            "-XX:MaxMetaspaceSize=192m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            // Only the JVM for Linux knows the flag for containers.
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:-UseContainerSupport",
            "-XX:+DisableAttachMechanism",
            "-XX:-DontCompileHugeMethods",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            // Machine code in a cache is for the processor that recorded it, and kills the JVM on a lesser one.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTAdapterCaching",
            "--enable-native-access=ALL-UNNAMED");

    /** A class of each library that a runner needs, its own first. */
    private static final List<String> LIBRARIES = List.of(
            Runner.class.getName(),
            ZipIndex.class.getName(),
            Bytes32.class.getName(),
            "com.caoccao.javet.interop.V8Host",
            "run.endive.wasm.Parser",
            "run.endive.runtime.Instance",
            "run.endive.compiler.MachineFactoryCompiler",
            "org.objectweb.asm.Type",
            "org.objectweb.asm.commons.InstructionAdapter",
            "org.objectweb.asm.tree.ClassNode",
            "org.objectweb.asm.tree.analysis.Analyzer",
            "org.objectweb.asm.util.CheckClassAdapter",
            "tools.jackson.core.JsonParser");

    private final Path scratch;
    private final MemoryBudget budget;
    private final List<Path> jars = new ArrayList<>();
    private boolean unpackedV8;

    /**
     * Together the runners get half of the system's memory.
     *
     * @param scratch a folder for libraries that are no plain jars here
     */
    public ChildProcesses(Path scratch) {
        this(scratch, new MemoryBudget(() -> MemoryBudget.systemBytes() / 2));
    }

    ChildProcesses(Path scratch, MemoryBudget budget) {
        this.scratch = scratch;
        this.budget = budget;
    }

    /** Records the cache of the program whose unpacked jar is the class path; takes no arguments. */
    public static void main(String[] args) throws IOException, InterruptedException {
        new ChildProcesses(Path.of(System.getProperty("java.io.tmpdir"), "mesh-runner")).recordCache();
    }

    /** Leaves an ahead-of-time cache (JEP 514) and V8 beside the runner's jar. From 25.0.4 the JVM passes over a cache that does not fit its jars. */
    void recordCache() throws IOException, InterruptedException {
        if (V8Library.isSupported() && !V8Library.isIn(installation())) {
            V8Library.unpack(installation());
        }
        Process process = java(List.of("-XX:AOTCacheOutput=" + cache()), Rehearsal.class)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (!process.waitFor(RECORDING) || process.exitValue() != 0) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.deleteIfExists(cache());
            throw new IOException("the runner's rehearsal has failed");
        }
    }

    @Override
    public RunnerPipe start() throws IOException {
        Process process = java(Files.isReadable(cache()) ? List.of("-XX:AOTCache=" + cache()) : List.of(), Runner.class)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        budget.add(process.toHandle());
        return new RunnerPipe(process.getInputStream(), process.getOutputStream(), process.toHandle()::destroyForcibly);
    }

    private ProcessBuilder java(List<String> flags, Class<?> program) throws IOException {
        // On Windows that path is relative to a drive, where any user could create it.
        List<String> command = new ArrayList<>(
                NICE.isAbsolute() && Files.isExecutable(NICE) ? List.of(NICE.toString(), "-n", "5") : List.of());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(flags);
        String classPath = jars().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, program.getName()));
        v8Folder().ifPresent(folder -> command.add(folder.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        // For letters beyond ASCII in the class path.
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private Path installation() throws IOException {
        return Objects.requireNonNull(jars().getFirst().toAbsolutePath().getParent());
    }

    private Path cache() throws IOException {
        return installation().resolve(CACHE);
    }

    /** Where the installation lacks V8, it is unpacked into the scratch folder, once for this process. */
    private synchronized Optional<Path> v8Folder() throws IOException {
        if (!V8Library.isSupported()) {
            return Optional.empty();
        }
        if (V8Library.isIn(installation())) {
            return Optional.of(installation());
        }
        if (!unpackedV8 || !V8Library.isIn(scratch)) {
            try {
                V8Library.unpack(scratch);
                unpackedV8 = true;
            } catch (IOException e) {
                System.getLogger(ChildProcesses.class.getName())
                        .log(System.Logger.Level.WARNING, "V8 cannot be unpacked, so only small programs run: " + e);
                return Optional.empty();
            }
        }
        return Optional.of(scratch.toAbsolutePath());
    }

    private synchronized List<Path> jars() throws IOException {
        while (jars.size() < LIBRARIES.size()) {
            jars.add(jarOf(LIBRARIES.get(jars.size())));
        }
        return jars;
    }

    /** A confined runner opens no more files, so it cannot read a folder of classes; and no JVM reads a jar within a jar. */
    private Path jarOf(String className) throws IOException {
        String origin = originOf(className);
        if (origin.startsWith(PLAIN_JAR)) {
            return Path.of(URI.create(origin.substring("jar:".length(), origin.length() - IN_JAR.length())));
        }
        Path jar = Files.createDirectories(scratch).resolve(className + ".jar");
        if (origin.endsWith(IN_JAR)) {
            try (InputStream nested = URI.create(origin).toURL().openStream()) {
                Files.copy(nested, jar, StandardCopyOption.REPLACE_EXISTING);
            }
        } else {
            pack(Path.of(URI.create(origin)), jar);
        }
        return jar;
    }

    /** The URL of its jar or folder. Not its code source: a class from the cache of a package that was moved has none. */
    private String originOf(String className) throws IOException {
        String file = className.replace('.', '/') + ".class";
        URL found = getClass().getClassLoader().getResource(file);
        if (found == null) {
            throw new IOException("the library of " + className + " is not found");
        }
        String url = found.toString();
        return url.substring(
                0, url.startsWith("jar:") ? url.lastIndexOf(IN_JAR) + IN_JAR.length() : url.lastIndexOf(file));
    }

    private static void pack(Path classes, Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
                Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(
                        new ZipEntry(classes.relativize(file).toString().replace(File.separatorChar, '/')));
                Files.copy(file, out);
            }
        }
    }
}
