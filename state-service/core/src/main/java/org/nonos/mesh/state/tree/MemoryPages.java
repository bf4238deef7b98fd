package org.nonos.mesh.state.tree;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Holds the pages of a tree that is small enough for memory. */
final class MemoryPages implements KeyPages {

    private final Map<Prefix, byte[]> pages = new HashMap<>();

    @Override
    public byte[] read(Prefix place) {
        return pages.getOrDefault(place, SortedKeys.NONE);
    }

    @Override
    public void write(Prefix place, byte[] keys) {
        pages.compute(place, (_, _) -> keys.length == 0 ? null : keys);
    }

    @Override
    public void forEach(BiConsumer<Prefix, byte[]> page) {
        pages.forEach(page);
    }
}
