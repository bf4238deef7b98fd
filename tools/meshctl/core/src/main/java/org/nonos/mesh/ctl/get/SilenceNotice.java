package org.nonos.mesh.ctl.get;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tells the reader when a lookup finds nothing for long. It goes on, since a slow line and a dead link look alike. */
final class SilenceNotice {

    private static final Duration DELAY = Duration.ofSeconds(13);

    private final boolean enabled;
    private @Nullable Thread timer;

    SilenceNotice(boolean enabled) {
        this.enabled = enabled;
    }

    void start() {
        if (enabled) {
            timer = Thread.startVirtualThread(() -> {
                try {
                    Thread.sleep(DELAY);
                    print();
                } catch (InterruptedException answered) {
                    // Nothing is left to tell.
                }
            });
        }
    }

    private synchronized void print() {
        if (!Thread.currentThread().isInterrupted()) {
            System.err.println("nobody who has the files has answered yet; still trying");
        }
    }

    /** A notice that falls due during a question to the user starts over. */
    synchronized void without(Runnable question) {
        question.run();
        if (timer != null && timer.getState() == Thread.State.BLOCKED) {
            cancel();
            start();
        }
    }

    void cancel() {
        if (timer != null) {
            timer.interrupt();
        }
    }
}
