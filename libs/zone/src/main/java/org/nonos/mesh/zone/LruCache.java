package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;

/** Keeps the most recently used results of a function that reads. */
final class LruCache<K, V> {

    @FunctionalInterface
    interface Loader<K, V> {
        V load(K key) throws IOException;
    }

    private final Map<K, V> values;
    private final Loader<K, V> loader;

    LruCache(int maxEntries, Loader<K, V> loader) {
        this(Collections.synchronizedMap(new BoundedMap<>(maxEntries)), loader);
    }

    private LruCache(Map<K, V> values, Loader<K, V> loader) {
        this.values = values;
        this.loader = loader;
    }

    /** The same values, for another thread. No lock is held while one is loaded. */
    LruCache<K, V> sharedWith(Loader<K, V> other) {
        return new LruCache<>(values, other);
    }

    boolean contains(K key) {
        return values.containsKey(key);
    }

    void remove(K key) {
        values.remove(key);
    }

    V get(K key) throws IOException {
        V value = values.get(key);
        if (value == null) {
            value = loader.load(key);
            values.put(key, value);
        }
        return value;
    }
}
