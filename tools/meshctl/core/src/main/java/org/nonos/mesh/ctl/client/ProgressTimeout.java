package org.nonos.mesh.ctl.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A timeout that starts again while the awaited process is computing. A slow machine thus gets the time that it needs, and a process
 * that hangs gets at most twice the timeout.
 */
public final class ProgressTimeout {
    /** An idle node that is polled uses less than this part of a processor. */
    private static final int IDLE_DIVISOR = 50;

    /** For an endless loop. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final Duration timeout;
    private final Supplier<Duration> cpuTime;
    private final LongSupplier elapsedMillis;
    private Duration lastCpuTime;
    private long lastMillis;

    ProgressTimeout(Duration timeout, Supplier<Duration> cpuTime, LongSupplier elapsedMillis) {
        this.timeout = timeout;
        this.cpuTime = cpuTime;
        this.elapsedMillis = elapsedMillis;
        this.lastCpuTime = cpuTime.get();
    }

    /** Counts its descendants too: a JVM has a child write its AOT cache. */
    public static ProgressTimeout of(Duration timeout, ProcessHandle process) {
        return of(timeout, () -> Stream.concat(Stream.of(process), process.descendants()));
    }

    /** @param data the node's folder; null for a remote node, whose timeout is fixed */
    public static ProgressTimeout ofNode(Duration timeout, @Nullable Path data) {
        return of(
                timeout,
                () -> Optional.ofNullable(data)
                        .flatMap(FolderLock::holder)
                        .flatMap(ProcessHandle::of)
                        .filter(it -> !it.equals(ProcessHandle.current()))
                        .stream());
    }

    private static ProgressTimeout of(Duration timeout, Supplier<Stream<ProcessHandle>> processes) {
        return new ProgressTimeout(
                timeout,
                () -> processes
                        .get()
                        .flatMap(it -> it.info().totalCpuDuration().stream())
                        .reduce(Duration.ZERO, Duration::plus),
                new Polling()::elapsedMillis);
    }

    public boolean isOver() {
        long nowMillis = elapsedMillis.getAsLong();
        if (nowMillis - lastMillis < timeout.toMillis()) {
            return false;
        }
        Duration used = cpuTime.get();
        if (nowMillis >= MAX_WAIT.toMillis()
                || used.minus(lastCpuTime).toMillis() <= (nowMillis - lastMillis) / IDLE_DIVISOR) {
            return true;
        }
        lastCpuTime = used;
        lastMillis = nowMillis;
        return false;
    }
}
