package org.nonos.mesh.apps.hosting.service.site;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.util.concurrent.UncheckedExecutionException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Loads into Guava's caches, in which requests for one key share one load. */
public final class Caches {

    private Caches() {}

    /** Throws the loader's own exception, and caches no failure. */
    public static <K, V> V get(Cache<K, V> cache, K key, Supplier<V> loader) {
        try {
            return cache.get(key, loader::get);
        } catch (ExecutionException | UncheckedExecutionException e) {
            Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
            throw new IllegalStateException(e);
        }
    }
}
