package org.nonos.mesh.apps.hosting.service.runtime;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.admin.run.PreparationJson;

/** Follows a capsule into its sandbox. For all threads. */
final class PreparationProgress {
    static final PreparationJson NONE = new PreparationJson("none", 0, 0);

    private final AtomicLong loadedBytes = new AtomicLong();
    private volatile long totalBytes;

    /** Counts what is written to the runner. */
    OutputStream loading(OutputStream runner, long capsuleBytes) {
        totalBytes = capsuleBytes;
        return new FilterOutputStream(runner) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                loadedBytes.addAndGet(length);
            }
        };
    }

    PreparationJson view(boolean ready) {
        long total = totalBytes;
        long loaded = loadedBytes.get();
        if (total == 0) {
            return new PreparationJson("fetching", 0, 0);
        }
        return new PreparationJson(loaded < total ? "loading" : ready ? "ready" : "compiling", loaded, total);
    }
}
