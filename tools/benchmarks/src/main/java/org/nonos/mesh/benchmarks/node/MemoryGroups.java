package org.nonos.mesh.benchmarks.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Has the kernel limit the memory of processes, as a container's control group does. This needs Linux and root. */
final class MemoryGroups implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final boolean isVersion2 = Files.exists(ROOT.resolve("cgroup.controllers"));
    private final List<Path> groups = new ArrayList<>();

    /** The process must have only just started, because what it has allocated before does not count. */
    void limit(long pid, int mib) throws IOException {
        Path group =
                Files.createDirectory((isVersion2 ? ROOT : ROOT.resolve("memory")).resolve("mesh-benchmark-" + pid));
        groups.add(group);
        Files.writeString(group.resolve(isVersion2 ? "memory.max" : "memory.limit_in_bytes"), mib + "M");
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    }

    /** The processes must have ended. */
    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            Files.delete(group);
        }
    }
}
