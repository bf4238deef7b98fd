package org.nonos.mesh.zone;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says exactly which plaintext of its packs a version refers to. {@link PackUsage} only estimates that for deflated blocks, and would
 * overlook a small file in one.
 */
final class PackCoverage {

    /** A position is a pack's number, an offset in that pack, and an offset in the inflated block that begins there. */
    private static final int PACK_SHIFT = 48;

    private static final int OFFSET_SHIFT = 17;

    /** Maps the start of each run of used positions to its end. No two runs touch. */
    private final NavigableMap<Long, Long> runs = new TreeMap<>();

    PackCoverage(Stream<Extent> used) {
        used.forEach(extent -> add(start(extent), end(extent)));
    }

    private void add(long start, long end) {
        Map.Entry<Long, Long> before = runs.floorEntry(start);
        long from = before != null && before.getValue() >= start ? before.getKey() : start;
        NavigableMap<Long, Long> joined = runs.subMap(from, true, end, true);
        long to = joined.isEmpty() ? end : Math.max(end, joined.lastEntry().getValue());
        joined.clear();
        runs.put(from, to);
    }

    boolean covers(Extent extent) {
        Map.Entry<Long, Long> run = runs.floorEntry(start(extent));
        return run != null && run.getValue() >= end(extent);
    }

    boolean covers(Pack pack) {
        return covers(Extent.plain(pack.number(), 0, pack.dataBytes()));
    }

    private static long start(Extent extent) {
        return position(extent.pack(), extent.offset()) + extent.skip();
    }

    private static long end(Extent extent) {
        return extent.skip() + extent.length() < extent.inflatedBytes()
                ? start(extent) + extent.length()
                : position(extent.pack(), extent.end());
    }

    private static long position(long pack, long offset) {
        return (pack << PACK_SHIFT) + (offset << OFFSET_SHIFT);
    }
}
