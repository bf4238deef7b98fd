package org.nonos.mesh.state.service.runtime;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies the records of reconciliations while the core stores earlier ones. A reconciliation fails if a verdict stays away. */
final class VerifierThreads implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VerifierThreads.class);

    /** More threads would verify faster than the core can store. */
    private static final int MAX_THREADS = 4;

    /** Each of at most 64 reconciliations has at most 16 replies here. */
    private static final int MAX_WAITING = 1_024;

    private static final long IDLE_SECONDS = 30;

    private final Consumer<StateInput> inbox;
    private final ThreadPoolExecutor threads;

    VerifierThreads(Consumer<StateInput> inbox) {
        this.inbox = inbox;
        int count = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        this.threads = new ThreadPoolExecutor(
                count,
                count,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING),
                Thread.ofPlatform().name("mesh-state-verifier-", 0).daemon(true).factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        threads.allowCoreThreadTimeOut(true);
    }

    void verify(StateEffect.Verify effect) {
        threads.execute(() -> {
            try {
                inbox.accept(effect.work().get());
            } catch (RuntimeException e) {
                if (!threads.isShutdown()) {
                    LOG.error("records of a peer could not be verified", e);
                }
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
