package org.nonos.mesh.ctl.file;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;

/** Blocking work on many files at once. */
public final class Parallel {

    private Parallel() {}

    /** The results in order. A failure ends the work, and that of the earliest item is thrown as it is. */
    public static <T, R> List<R> map(List<T> items, int threads, Function<T, R> work) {
        if (items.size() <= 1) {
            return items.stream().map(work).toList();
        }
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            try {
                List<Future<R>> results = items.stream()
                        .map(item -> pool.submit(() -> work.apply(item)))
                        .toList();
                return results.stream().map(Parallel::await).toList();
            } finally {
                pool.shutdownNow();
            }
        }
    }

    private static <R> R await(Future<R> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }
}
