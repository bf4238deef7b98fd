package org.nonos.mesh.zone;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How many stored bytes of each pack a version refers to. Bytes count once; part of a deflated block counts in proportion. */
final class PackUsage {

    private final Map<Integer, Long> usedBytes = new HashMap<>();

    PackUsage(List<Extent> content, Stream<Extent> pages) {
        List<Extent> sorted = Stream.concat(content.stream(), pages)
                .sorted(Comparator.comparingInt(Extent::pack).thenComparingLong(extent -> storedOffset(extent, 0)))
                .toList();
        long counted = 0;
        for (Extent extent : sorted) {
            long from = Math.max(usedBytes.containsKey(extent.pack()) ? counted : 0, storedOffset(extent, 0));
            counted = Math.max(from, storedOffset(extent, extent.length()));
            usedBytes.merge(extent.pack(), counted - from, Long::sum);
        }
    }

    long usedBytes(Pack pack) {
        return usedBytes.getOrDefault(pack.number(), 0L);
    }

    private static long storedOffset(Extent extent, long at) {
        return extent.offset()
                + (extent.isDeflated() ? (extent.skip() + at) * extent.deflatedBytes() / extent.inflatedBytes() : at);
    }
}
