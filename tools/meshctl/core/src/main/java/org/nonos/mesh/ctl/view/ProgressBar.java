package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** One line that fills: redrawn in place on a terminal, printed once at its end elsewhere. */
public final class ProgressBar implements LongConsumer, AutoCloseable {

    private static final int WIDTH = 30;
    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

    private final PrintStream out;
    private final boolean terminal;
    private final String label;
    private final long begunNanos = System.nanoTime();
    private volatile long expectedBytes = -1;
    private long lastDraw;
    private boolean logs;
    private BiConsumer<Long, Long> observer = (_, _) -> {};
    private long lastLogNanos = System.nanoTime();

    public ProgressBar(PrintStream out, boolean terminal, String label) {
        this.out = out;
        this.terminal = terminal;
        this.label = label;
    }

    /** On standard error. Without a terminal it prints a line every ten seconds. */
    public static ProgressBar logging(boolean terminal, String label) {
        ProgressBar bar = new ProgressBar(System.err, terminal, label);
        bar.logs = !terminal;
        return bar;
    }

    /** Whether {@link #update} would print now. */
    private boolean isDue() {
        long now = System.nanoTime();
        return terminal ? now - lastDraw > 50_000_000 : logs && now - lastLogNanos > LOG_INTERVAL_NANOS;
    }

    public void update(long done, long total, String detail) {
        if (logs && isDue()) {
            lastLogNanos = System.nanoTime();
            end(done, total, detail);
        } else if (terminal && isDue()) {
            lastDraw = System.nanoTime();
            // Wrapping is switched off for this line, because only the last row of a wrapped line would be redrawn.
            out.print("\r\033[K\033[?7l" + line(done, total, detail) + "\033[?7h");
            out.flush();
        }
    }

    /** @param bytes how many {@link #accept} will count; -1 if nobody knows */
    public void expect(long bytes) {
        expectedBytes = bytes;
    }

    /** @param next is told the bytes so far and those expected, at each {@link #accept} */
    public void observe(BiConsumer<Long, Long> next) {
        observer = next;
    }

    /** Shows the bytes so far, and their rate. */
    @Override
    public void accept(long doneBytes) {
        observer.accept(doneBytes, expectedBytes);
        if (isDue()) {
            long millis = (System.nanoTime() - begunNanos) / 1_000_000;
            String of = expectedBytes < 0 ? "" : " of " + Sizes.bytes(expectedBytes);
            update(doneBytes, expectedBytes, Sizes.bytes(doneBytes) + of + ", " + Sizes.rate(doneBytes, millis));
        }
    }

    @Override
    public void close() {
        clear();
    }

    /** Prints a line, also without a terminal. The next update draws the bar below that line. */
    public void note(String line) {
        clear();
        out.println(line);
    }

    /** Takes the bar off the terminal. */
    public void clear() {
        if (terminal && lastDraw != 0) {
            out.print("\r\033[K");
            out.flush();
        }
    }

    public void end(long done, long total, String detail) {
        out.println((terminal ? "\r\033[K" : "") + line(done, total, detail));
        out.flush();
    }

    private String line(long done, long total, String detail) {
        int filled = total <= 0 ? 0 : (int) Math.min(WIDTH, done * WIDTH / total);
        return "  " + label + " [" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] " + detail;
    }
}
