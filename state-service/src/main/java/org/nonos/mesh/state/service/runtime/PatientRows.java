package org.nonos.mesh.state.service.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

/** Reads wait for a failing disk, as commits do: a step that ended half-way could later acknowledge what was never written. */
record PatientRows(Rows store, Findings findings, Duration pause) implements Rows {

    private static final String CODE = "STATE-STORE-UNAVAILABLE";

    @Override
    public Optional<byte[]> get(String table, byte[] key) {
        return read(() -> store.get(table, key));
    }

    @Override
    public List<Write> after(String table, byte[] afterKey, int limit) {
        return read(() -> store.after(table, afterKey, limit));
    }

    private <T> T read(Supplier<T> attempt) {
        for (boolean failed = false; ; failed = true) {
            try {
                T result = attempt.get();
                if (failed) {
                    findings.clear(CODE);
                }
                return result;
            } catch (StoreException e) {
                findings.raise(Finding.critical(
                        CODE,
                        "The state layer " + e.getMessage() + ".",
                        e.trouble().remedy()));
                LockSupport.parkNanos(pause.toNanos());
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }
}
