package org.nonos.mesh.ctl.get;

import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.zone.RouteJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;

/** Says once why a transfer is slow, while enough of it is left for the user to choose another way. */
public final class SlowNotice {
    private static final long DELAY_MILLIS = 8_000;
    private static final long SLOW_BYTES_PER_SECOND = 3_000_000;

    private final LongSupplier clockMillis;
    private final PrintStream out;
    private boolean told;

    public SlowNotice() {
        this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), System.err);
    }

    SlowNotice(LongSupplier clockMillis, PrintStream out) {
        this.clockMillis = clockMillis;
        this.out = out;
    }

    /** Watches a transfer that begins now; returns its bar. */
    public ProgressBar watch(ProgressBar bar, Supplier<RouteJson> route) {
        long startMillis = clockMillis.getAsLong();
        bar.observe((done, total) -> {
            long millis = clockMillis.getAsLong() - startMillis;
            if (!told && isSlow(done, total, millis)) {
                told = true;
                explanation(route).ifPresent(it -> {
                    bar.clear();
                    out.println("note: this transfer is slow (" + Sizes.rate(done, millis) + "). " + it);
                });
            }
        });
        return bar;
    }

    private static boolean isSlow(long done, long total, long millis) {
        return millis >= DELAY_MILLIS
                && 1_000 * done / millis < SLOW_BYTES_PER_SECOND
                && total - done > done * DELAY_MILLIS / millis;
    }

    private static Optional<String> explanation(Supplier<RouteJson> route) {
        try {
            return Optional.of(route.get())
                    .filter(it -> !it.kind().equals("none"))
                    .map(it -> PeerText.plain(it.explanation()));
        } catch (CtlFailure e) {
            // The transfer itself reports a node that has stopped.
            return Optional.empty();
        }
    }
}
