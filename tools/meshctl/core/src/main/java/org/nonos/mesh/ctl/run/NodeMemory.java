package org.nonos.mesh.ctl.run;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much of the machine's or the container's memory a node's heap may take. */
public final class NodeMemory {

    private static final long MIB = 1 << 20;

    /** What a node takes beside its heap: code, classes, threads, buffers and SQLite's pages; and one command beside it. */
    private static final long BESIDE_HEAP_MIB = 260;

    private static final long MOST_HEAP_MIB = 512;
    private static final long LEAST_HEAP_MIB = 96;
    private static final long LEAST_TOTAL_MIB = 384;

    /** What a process ends with that was sent SIGKILL. */
    private static final int KILLED = 128 + 9;

    /** What a JVM ends with that was told to when its heap is full. */
    private static final int HEAP_FULL = 3;

    private static final Pattern SIZE = Pattern.compile("(\\d{1,7})\\s*(?:([kmg])(?:i?b)?)?", Pattern.CASE_INSENSITIVE);

    private NodeMemory() {}

    /** Of this machine, or of the container or control group that this process is in. */
    public static long totalMib() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() / MIB;
    }

    /** What is left beside the rest of the node, within what it can use. */
    public static long heapMib(long totalMib) {
        return Math.clamp(totalMib - BESIDE_HEAP_MIB, LEAST_HEAP_MIB, MOST_HEAP_MIB);
    }

    /** What to tell of a node that ended with this status for want of memory; empty for any other. */
    public static Optional<String> want(int exitStatus) {
        String share = "of " + totalMib() + " MiB in all, its heap may take " + heapMib(totalMib())
                + " unless --heap says otherwise, and the rest of it needs about " + BESIDE_HEAP_MIB;
        return switch (exitStatus) {
            case KILLED ->
                Optional.of("the node was killed, probably because memory ran out: " + share
                        + "; give the node more memory, or use a smaller --heap");
            case HEAP_FULL ->
                Optional.of(
                        "the node's heap was full: " + share + "; give the node more memory, or use a larger --heap");
            default -> Optional.empty();
        };
    }

    /** What to tell before a node starts that will hardly live; empty when there is enough. */
    public static Optional<String> tooLittle(long totalMib) {
        return totalMib >= LEAST_TOTAL_MIB
                ? Optional.empty()
                : Optional.of("there are " + totalMib + " MiB of memory for the node, and it needs " + LEAST_TOTAL_MIB
                        + ": the kernel may end it");
    }

    /** As in "384m", "384 MB" or "1g"; a number alone counts MiB. */
    public static Optional<Long> mib(String typed) {
        Matcher size = SIZE.matcher(typed.strip());
        if (!size.matches()) {
            return Optional.empty();
        }
        long count = Long.parseLong(size.group(1));
        String unit = size.group(2) == null ? "m" : size.group(2).toLowerCase(Locale.ROOT);
        return Optional.of(
                switch (unit) {
                    case "k" -> count / 1024;
                    case "g" -> count * 1024;
                    default -> count;
                });
    }
}
