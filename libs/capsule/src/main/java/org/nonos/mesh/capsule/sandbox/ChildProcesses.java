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
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.nonos.mesh.capsule.runner.Runner;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Starts runners as children of this process: the same Java, an empty environment, a bounded heap, and a low priority. */
public final class ChildProcesses implements RunnerPipe.Origin {
    private static final Path NICE = Path.of("/usr/bin/nice");

    private static final String PLAIN_JAR = "jar:file:";
    private static final String IN_JAR = "!/";
    private static final List<String> FLAGS = List.of(
            "-Xms16m",
            "-Xmx448m",
            "-XX:MaxMetaspaceSize=192m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:-UseContainerSupport",
            "-XX:+DisableAttachMechanism",
            "-XX:-DontCompileHugeMethods",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED");

    /** A class of each library that a runner needs. */
    private static final List<String> LIBRARIES = List.of(
            Runner.class.getName(),
            Bytes32.class.getName(),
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
    private String classPath = "";

    /** @param scratch a folder for libraries that are no plain jars here */
    public ChildProcesses(Path scratch) {
        this.scratch = scratch;
    }

    @Override
    public RunnerPipe start() throws IOException {
        List<String> command =
                new ArrayList<>(Files.isExecutable(NICE) ? List.of(NICE.toString(), "-n", "5") : List.of());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(List.of("-cp", classPath(), Runner.class.getName()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        // For letters beyond ASCII in the class path.
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.start();
        return new RunnerPipe(process.getInputStream(), process.getOutputStream(), process.toHandle()::destroyForcibly);
    }

    private synchronized String classPath() throws IOException {
        if (classPath.isEmpty()) {
            StringJoiner jars = new StringJoiner(File.pathSeparator);
            for (String name : LIBRARIES) {
                jars.add(jarOf(name).toString());
            }
            classPath = jars.toString();
        }
        return classPath;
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
