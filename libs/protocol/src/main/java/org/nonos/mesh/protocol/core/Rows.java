package org.nonos.mesh.protocol.core;

import java.util.List;
import java.util.Optional;

/** What a core may read of its own store, for tables that are too large for memory. Shows what has been committed. */
public interface Rows {

    Optional<byte[]> get(String table, byte[] key);

    /** At most {@code limit} rows whose keys follow {@code afterKey}, ascending as unsigned bytes. */
    List<Write> after(String table, byte[] afterKey, int limit);
}
