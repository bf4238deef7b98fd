package org.nonos.mesh.state.api;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A part of a list in the order of ids.
 *
 * @param next after which id the next page begins; empty after the last
 * @param total how many there are, on all pages and before any choice
 */
public record RecordPage<T>(List<T> items, Optional<Bytes32> next, int total) {

    public RecordPage {
        items = List.copyOf(items);
    }

    /** A page that may be the last: it is, where it is not full. */
    public static <T> RecordPage<T> of(List<T> items, int limit, int total, Function<T, Bytes32> id) {
        Optional<Bytes32> next = items.size() < limit ? Optional.empty() : Optional.of(id.apply(items.getLast()));
        return new RecordPage<>(items, next, total);
    }
}
