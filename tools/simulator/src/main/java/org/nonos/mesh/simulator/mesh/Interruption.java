package org.nonos.mesh.simulator.mesh;

import java.util.concurrent.CompletableFuture;

/** Ctrl-C, or SIGTERM: the process ends only when this is closed, so that hours of work still give their table. */
final class Interruption implements AutoCloseable {

    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final Thread hook;
    private volatile boolean happened;

    Interruption(Runnable tell) {
        this.hook = new Thread(() -> {
            happened = true;
            tell.run();
            closed.join();
        });
        Runtime.getRuntime().addShutdownHook(hook);
    }

    boolean hasHappened() {
        return happened;
    }

    @Override
    public void close() {
        closed.complete(true);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // The hook is running, and ends now.
        }
    }
}
