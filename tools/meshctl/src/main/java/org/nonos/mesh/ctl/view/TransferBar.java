package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.function.LongConsumer;

/** A bar on a terminal for bytes that this process reads or writes itself; elsewhere nothing. */
public final class TransferBar implements LongConsumer, AutoCloseable {

    private final ProgressBar bar;
    private final long begunNanos = System.nanoTime();
    private volatile long total = -1;

    public TransferBar(PrintStream out, boolean terminal, String label) {
        this(new ProgressBar(out, terminal, label));
    }

    private TransferBar(ProgressBar bar) {
        this.bar = bar;
    }

    /** See {@link ProgressBar#logging}. */
    public static TransferBar logging(boolean terminal, String label) {
        return new TransferBar(ProgressBar.logging(terminal, label));
    }

    /** @param bytes how many there will be; -1 if nobody knows */
    public void expect(long bytes) {
        total = bytes;
    }

    @Override
    public void accept(long done) {
        if (!bar.isDue()) {
            return;
        }
        long millis = (System.nanoTime() - begunNanos) / 1_000_000;
        String of = total < 0 ? "" : " of " + Sizes.bytes(total);
        bar.update(done, total, Sizes.bytes(done) + of + ", " + Sizes.rate(done, millis));
    }

    public void clear() {
        bar.clear();
    }

    @Override
    public void close() {
        clear();
    }
}
