package org.nonos.mesh.capsule.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;

/** Ends the process when its resident memory passes a limit. The JVM's own limits do not cover V8's compilers and instances. For Linux. */
final class MemoryWatchdog {
    private static final long PAGE_BYTES = 4_096;
    private static final long INTERVAL_MILLIS = 50;

    /** As with {@code -XX:+ExitOnOutOfMemoryError}. */
    static final int EXIT_STATUS = 3;

    private MemoryWatchdog() {}

    /** To be called before the process is confined. False if its memory cannot be watched. */
    static boolean start(long maxBytes) {
        try {
            RandomAccessFile statm = new RandomAccessFile("/proc/self/statm", "r");
            Thread.ofPlatform().daemon().start(() -> watch(statm, maxBytes));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void watch(RandomAccessFile statm, long maxBytes) {
        try {
            while (residentBytes(statm) <= maxBytes) {
                Thread.sleep(INTERVAL_MILLIS);
            }
        } catch (IOException | InterruptedException e) {
            // The process must not go on unwatched.
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }

    private static long residentBytes(RandomAccessFile statm) throws IOException {
        byte[] line = new byte[128];
        statm.seek(0);
        String[] pages = new String(line, 0, statm.read(line), UTF_8).split(" ", 3);
        return Long.parseLong(pages[1]) * PAGE_BYTES;
    }
}
