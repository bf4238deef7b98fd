package org.nonos.mesh.ctl.client;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Asks a node again while one of its layers is busy, and says so when it takes more than a moment. */
final class Patience {

    private static final Duration LONGEST = Duration.ofSeconds(60);

    private final Consumer<String> notes;

    /** @param notes for the person who waits */
    Patience(Consumer<String> notes) {
        this.notes = notes;
    }

    /** @param call may be made more than once */
    <T> T with(Supplier<T> call) {
        long begun = System.nanoTime();
        for (int busy = 1; ; busy++) {
            try {
                return call.get();
            } catch (LayerUnavailable late) {
                if (!late.isBusy() || System.nanoTime() - begun > LONGEST.toNanos()) {
                    throw late;
                }
                if (busy == 2) {
                    String layer = String.valueOf(late.getMessage()).replaceFirst("(; try again)?\\.$", "");
                    notes.accept(layer + "; trying again for up to " + LONGEST.toSeconds() + " s");
                }
                pause(Math.min(late.retryAfter().toMillis(), LONGEST.toMillis()));
            }
        }
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }
}
