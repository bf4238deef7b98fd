package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.nonos.mesh.platform.file.FileLocks;

/** Whether a node runs in a data folder: it holds a lock there, which the system drops with the process. */
public enum FolderLock {
    HELD,
    FREE,
    /** There is no such file, or this user may not open it. */
    UNKNOWN;

    public static FolderLock of(Path data) {
        try (FileChannel channel = FileChannel.open(file(data), StandardOpenOption.WRITE)) {
            return FileLocks.tryLock(channel).isEmpty() ? HELD : FREE;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }

    /** The process that holds it, if it has said so. One of a container has another number out here, and is left out. */
    public static Optional<Long> holder(Path data) {
        try {
            return Optional.of(Long.parseLong(Files.readString(file(data)).strip()))
                    .filter(pid -> ProcessHandle.of(pid)
                            .flatMap(process -> process.info().command())
                            .filter(command -> command.contains("java"))
                            .isPresent());
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Path file(Path data) {
        return data.resolve("gateway").resolve("lock");
    }
}
