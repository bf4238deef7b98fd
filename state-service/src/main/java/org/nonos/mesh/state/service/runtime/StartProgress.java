package org.nonos.mesh.state.service.runtime;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.protocol.text.Plurals;

/** Says how far the state layer's start has come, and writes that to the log while the start takes long. */
final class StartProgress {

    static final long LOG_INTERVAL_MILLIS = 5_000;

    private final LongSupplier steadyMillis;
    private final Consumer<String> log;
    private volatile boolean reading;
    private final AtomicLong records = new AtomicLong();
    private long loggedAtMillis;

    StartProgress(LongSupplier steadyMillis, Consumer<String> log) {
        this.steadyMillis = steadyMillis;
        this.log = log;
    }

    /** Notes that the gateway has answered, and that the reading of the store begins. */
    void begin() {
        records.set(0);
        loggedAtMillis = steadyMillis.getAsLong();
        reading = true;
    }

    /** Counts one record. Only the thread that starts the layer calls this. */
    void recordRead() {
        records.incrementAndGet();
        long now = steadyMillis.getAsLong();
        if (now - loggedAtMillis >= LOG_INTERVAL_MILLIS) {
            loggedAtMillis = now;
            log.accept(sentence());
        }
    }

    boolean isReading() {
        return reading;
    }

    String sentence() {
        if (reading && records.get() == 0) {
            return "The state layer is starting, and is loading the index of its records.";
        }
        return reading
                ? "The state layer is starting, and has read " + Plurals.count(records.get(), "stored record")
                        + " so far."
                : "The state layer is waiting for this node's gateway.";
    }
}
