package org.nonos.mesh.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.platform.file.FileLocks;
import org.slf4j.LoggerFactory;

/** Stops a node that a command has started once no command uses it. The command line's {@code OnDemandNode} takes the other locks. */
final class CommandWatch {

    private static final int IN_USE = 0;
    private static final int ON_DEMAND = 1;
    private static final int QUICK_ROUNDS = 500;
    private static final long STOP_TIMEOUT_SECONDS = 10;

    private CommandWatch() {}

    /** Both locks last until the process has ended, so the next command waits for that and starts a new node. */
    static void run(Path lockFile) {
        try (FileChannel locks = FileChannel.open(lockFile, StandardOpenOption.WRITE)) {
            FileLocks.lockByte(locks, ON_DEMAND, false);
            // Polled, since the kernel takes a blocked thread for a deadlock of its whole process.
            for (long round = 0; FileLocks.tryLockByte(locks, IN_USE, false) == null; round++) {
                // Only a short command would notice the longer pause.
                Thread.sleep(round < QUICK_ROUNDS ? 20 : 100);
            }
            CompletableFuture.delayedExecutor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> Runtime.getRuntime().halt(1));
            System.exit(0);
        } catch (IOException | InterruptedException e) {
            LoggerFactory.getLogger(CommandWatch.class).error("cannot lock {}: {}", lockFile, e.getMessage());
            System.exit(1);
        }
    }
}
