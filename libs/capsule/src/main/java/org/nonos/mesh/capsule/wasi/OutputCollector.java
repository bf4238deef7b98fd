package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.protocol.wire.Decoded;

/** Gathers what a run has left in {@code /out}, except symbolic links and what the capsule itself has there. */
final class OutputCollector {
    private final NavigableMap<String, byte[]> capsule;
    private final Map<String, byte[]> found = new HashMap<>();
    private long leftBytes;

    OutputCollector(NavigableMap<String, byte[]> capsule, long maxBytes) {
        this.capsule = capsule;
        this.leftBytes = maxBytes;
    }

    Decoded<RunFiles> collect(DirectoryInode root) {
        if (root.find(MemoryFileSystem.OUTPUT) instanceof DirectoryInode output) {
            walk(output, "");
        }
        return leftBytes < 0
                ? Decoded.refused(
                        "too-long", "the files, standard output and standard error have more than 16 MiB together")
                : RunFiles.of(found);
    }

    private void walk(DirectoryInode directory, String prefix) {
        for (DirectoryInode.Entry entry : directory.entries()) {
            String path = prefix + entry.name();
            if (entry.inode() instanceof FileInode file) {
                byte[] original = original(path);
                if ((original == null || !file.hasContent(original)) && fits(path, file.size())) {
                    found.put(path, file.read(0, file.size()));
                }
            } else if (entry.inode() instanceof DirectoryInode child) {
                // A path that is too long ends the descent, and RunFiles refuses it.
                if (!child.entries().isEmpty() && path.length() < RunFiles.MAX_PATH_BYTES) {
                    walk(child, path + "/");
                } else if (original(path + "/") == null && fits(path, 0)) {
                    found.put(path + "/", new byte[0]);
                }
            }
        }
    }

    private byte @Nullable [] original(String path) {
        return capsule.get(MemoryFileSystem.OUTPUT + "/" + path);
    }

    private boolean fits(String path, int contentBytes) {
        leftBytes -= path.getBytes(UTF_8).length + (long) contentBytes;
        return leftBytes >= 0;
    }
}
