package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Durable rows. A change is on disk when its call returns. Thread-safe. */
public interface RowTable<V> {

    /** Opens tables by name. */
    interface Source {
        <V> RowTable<V> open(String name, RowFormat<V> format);

        /** For keys that others can compute, and that show what the user reads: a disk does not show them either. */
        default <V> RowTable<V> openConcealed(String name, RowFormat<V> format) {
            return open(name, format);
        }
    }

    Optional<V> get(Bytes32 key);

    void put(Bytes32 key, V value);

    void remove(Bytes32 key);

    /** A view that may be iterated while the table changes. */
    Set<Bytes32> keys();

    /** Reads one row at a time. */
    default Stream<V> values() {
        return keys().stream().flatMap(key -> get(key).stream());
    }
}
