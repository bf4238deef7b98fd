package org.nonos.mesh.capsule.sandbox;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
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
        try {
            URL origin = Class.forName(className, false, getClass().getClassLoader())
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation();
            boolean isFile = origin.getProtocol().equals("file");
            if (isFile && Files.isRegularFile(Path.of(origin.toURI()))) {
                return Path.of(origin.toURI());
            }
            Path jar = Files.createDirectories(scratch).resolve(className + ".jar");
            if (isFile) {
                pack(Path.of(origin.toURI()), jar);
            } else {
                try (InputStream nested = origin.openStream()) {
                    Files.copy(nested, jar, StandardCopyOption.REPLACE_EXISTING);
                }
            }
            return jar;
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw new IOException("the library of " + className + " is not found", e);
        }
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
