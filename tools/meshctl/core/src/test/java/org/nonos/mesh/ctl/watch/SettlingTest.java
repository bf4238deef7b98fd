package org.nonos.mesh.ctl.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettlingTest {
    private static final Path NOTE = Path.of("note");
    private static final Path LOG = Path.of("log");

    private final Settling settling = new Settling();

    /** The rounds after the first, with their busy paths. */
    private SortedMap<Long, Set<Path>> rounds(long untilMillis, LongConsumer events) {
        assertThat(settling.take(0)).isPresent();
        SortedMap<Long, Set<Path>> rounds = new TreeMap<>();
        LongStream.iterate(100, now -> now <= untilMillis, now -> now + 100).forEach(now -> {
            events.accept(now);
            settling.take(now).ifPresent(busy -> rounds.put(now, busy));
        });
        return rounds;
    }

    @Test
    void anIdleFolderIsScannedHourly() {
        assertThat(rounds(2 * Settling.RESCAN_MILLIS, _ -> {})).hasSize(2);
    }

    @Test
    void aBusyFileDelaysOnlyItself() {
        assertThat(rounds(70_000, now -> {
                    if (now <= 60_000) {
                        settling.changed(LOG, false, now);
                    }
                    if (now == 10_000) {
                        settling.changed(NOTE, false, now);
                    }
                }))
                .isEqualTo(Map.of(11_000L, Set.of(LOG), 61_000L, Set.of()));
    }

    @ParameterizedTest
    @CsvSource({"false,4", "true,1"})
    void aLongCopyIsSharedInPartsAndALongDeletionWhole(boolean deleted, int count) {
        assertThat(rounds(110_000, now -> {
                    if (now <= 100_000) {
                        settling.changed(Path.of("f" + now), deleted, now);
                    }
                }))
                .hasSize(count)
                .containsKey(101_000L);
    }

    @Test
    void anOverflowCausesARescan() {
        assertThat(rounds(9_000, now -> {
                    if (now == 500) {
                        settling.overflowed(now);
                    }
                }))
                .containsOnlyKeys(1_500L);
    }

    @Test
    void versionsAreLimitedAfterABurst() {
        assertThat(rounds(40 * Settling.INTERVAL_MILLIS, now -> {
                    if (now % 2_000 == 0) {
                        settling.changed(LOG, false, now);
                    }
                }))
                .hasSizeBetween(Settling.BURST + 38, Settling.BURST + 40);
    }
}
