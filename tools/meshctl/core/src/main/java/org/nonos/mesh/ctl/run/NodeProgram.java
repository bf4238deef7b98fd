package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.file.FileStatus;
import org.nonos.mesh.platform.process.Processes;

/**
 * What a node is started from. {@code mesh build} unpacks the node's jar into the folder {@code app} beside it and
 * lets a first run there record an ahead-of-time cache; a node then starts in less than half the CPU time. Without
 * that folder, or when the jar has changed since, the packaged jar is run as it is.
 *
 * @param jar the packaged jar or the unpacked one; a real path, because the JVM takes a cache only for the same class
 *     path, spelled alike
 * @param cache of the unpacked jar; null when there is none. One that does not fit is ignored by the JVM.
 */
record NodeProgram(Path jar, @Nullable Path cache) {

    /** Last thing that {@code mesh build} writes; newer than the jar when what lies beside it was made from it. */
    private static final String PREPARED = "prepared";

    private static final String CACHE = "node.aot";

    private static final List<String> OPTION_FILES =
            List.of("access-options", "cache-options", "default-options", "memory-options", "compiler-options");

    /** The heap grows with what is alive. A young generation sized by the machine's memory is filled once and kept for good. */
    private static final long FIRST_HEAP_MIB = 48;

    /** The quickest way there is to start this packaged jar. */
    static NodeProgram of(Path packaged) throws IOException {
        Path jar = packaged.toRealPath();
        Path folder = folderOf(jar);
        Path unpacked = folder.resolve(jar.getFileName());
        if (!(unpacked.equals(jar) || isNewer(folder.resolve(PREPARED), jar)) || !Files.isReadable(unpacked)) {
            return new NodeProgram(jar, null);
        }
        Path cache = folder.resolve(CACHE);
        return new NodeProgram(unpacked, Files.isReadable(cache) ? cache : null);
    }

    /** The unpacked jar beside this packaged one, still without a cache. */
    static NodeProgram unpacked(Path packaged) throws IOException {
        Path jar = packaged.toRealPath();
        return new NodeProgram(folderOf(jar).resolve(jar.getFileName()), null);
    }

    /** Where the cache of an unpacked jar lies. */
    Path cachePlace() {
        return jar.resolveSibling(CACHE);
    }

    /**
     * The command line up to the program's own arguments.
     *
     * @param heapMib the most that the heap may take
     * @param own what the operator gives the JVM: here, and in variables that it reads by itself; it wins over ours
     */
    List<String> command(String java, long heapMib, JvmOptions own) {
        List<String> ours = new ArrayList<>();
        OPTION_FILES.forEach(file -> ours.addAll(flagsIn(file)));
        ours.add("-Xmx" + heapMib + "m");
        if (!own.decide(ours.getLast())) {
            ours.add("-Xms" + Math.min(heapMib, FIRST_HEAP_MIB) + "m");
        }
        List<String> command = new ArrayList<>(List.of(java));
        // An operator's own unlocking may come too late for our flags.
        ours.stream()
                .filter(Processes::supportsJvmFlag)
                .filter(flag -> flag.startsWith("-XX:+Unlock") || !own.decide(flag))
                .forEach(command::add);
        if (cache != null) {
            command.add("-XX:AOTCache=" + cache);
            // Of a cache that does not fit the JVM says a lot and then starts without it.
            command.add("-Xlog:aot=off");
        }
        command.addAll(own.arguments());
        command.add("-jar");
        command.add(jar.toString());
        return command;
    }

    /** The lines of a file of {@code docker/} that the build puts beside this class. */
    static List<String> flagsIn(String name) {
        try (InputStream file = Objects.requireNonNull(NodeProgram.class.getResourceAsStream(name))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("-"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A package has the unpacked jar alone. */
    private static Path folderOf(Path jar) {
        return Files.isDirectory(jar.resolveSibling("lib"))
                ? Objects.requireNonNull(jar.getParent())
                : jar.resolveSibling("app");
    }

    /** Builds give the jar a fixed time of modification, so the time of its last status change is asked. */
    private static boolean isNewer(Path stamp, Path jar) {
        try {
            return !Files.getLastModifiedTime(stamp)
                    .toInstant()
                    .isBefore(FileStatus.of(jar).changed());
        } catch (IOException e) {
            return false;
        }
    }
}
