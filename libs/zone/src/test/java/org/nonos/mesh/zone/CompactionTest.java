package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompactionTest {

    /** Returns the bytes written for each byte added, with padding and 20 kB of index for each update. */
    private static double amplification(int fullPacks, int updates, int addedBytes) {
        List<Long> packs = new ArrayList<>(Collections.nCopies(fullPacks, (long) Pack.MAX_DATA_BYTES));
        long written = 0;
        for (int i = 0; i < updates; i++) {
            long open = addedBytes;
            while (packs.size() > Snapshot.MAX_PACKS - 2) {
                for (Long merged : Compaction.choose(packs, it -> it, Pack.MAX_DATA_BYTES)) {
                    packs.remove(merged);
                    open += merged;
                }
                if (open > Pack.MAX_DATA_BYTES) {
                    packs.add((long) Pack.MAX_DATA_BYTES);
                    open -= Pack.MAX_DATA_BYTES;
                    written += Pack.MAX_DATA_BYTES;
                }
            }
            packs.add(open);
            written += Pack.capsuleBytes((int) open + 20_000);
        }
        return (double) written / updates / addedBytes;
    }

    @Test
    void aYearOfHourlyMegabytesIsRewrittenAFewTimes() {
        assertThat(amplification(0, 365 * 24, 1_000_000)).isLessThan(5);
        assertThat(amplification(40, 365 * 24, 1_000_000)).isLessThan(10);
    }
}
