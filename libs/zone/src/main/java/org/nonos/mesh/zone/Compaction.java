package org.nonos.mesh.zone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Size-tiered compaction: when a version has too many packs, those of similar size are merged. Their bytes then move to a higher
 * tier, so each byte is rewritten a logarithmic number of times.
 */
final class Compaction {

    /** The most packs of one merge, which bounds what a small update uploads. */
    private static final int MAX_MERGED = 16;

    /** Fewer are merged only when full packs leave too few places for more. */
    private static final List<Integer> MIN_MERGED = List.of(8, 4, 2);

    private Compaction() {}

    /** The packs to merge: at least one. */
    static <P> List<P> choose(List<P> packs, ToLongFunction<P> usedBytes, long maxPackBytes) {
        List<P> sorted =
                packs.stream().sorted(Comparator.comparingLong(usedBytes)).toList();
        Map<Integer, List<P>> tiers = new TreeMap<>();
        for (P pack : sorted) {
            long bytes = usedBytes.applyAsLong(pack);
            List<P> tier = tiers.computeIfAbsent(tierOf(bytes), _ -> new ArrayList<>());
            if (tier.size() < MAX_MERGED && tier.stream().mapToLong(usedBytes).sum() + bytes <= maxPackBytes) {
                tier.add(pack);
            }
        }
        return MIN_MERGED.stream()
                .flatMap(min -> tiers.values().stream().filter(tier -> tier.size() >= min))
                .findFirst()
                .orElse(List.of(sorted.getFirst()));
    }

    /** Each tier spans a factor of four. */
    private static int tierOf(long bytes) {
        return (Long.SIZE - Long.numberOfLeadingZeros(bytes)) / 2;
    }
}
