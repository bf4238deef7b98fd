package org.nonos.mesh.state.tree;

import java.util.function.BiConsumer;

/** Holds the keys of a {@link PrefixTree}. A page contains all keys under one prefix, ascending in one array. */
public interface KeyPages {

    /** Returns an empty array if there is no such page. The caller does not change the array. */
    byte[] read(Prefix place);

    /** Replaces a page. An empty array deletes the page. */
    void write(Prefix place, byte[] keys);

    /** Passes on every page. No page's prefix begins with another page's prefix. */
    void forEach(BiConsumer<Prefix, byte[]> page);
}
