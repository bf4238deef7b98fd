package org.nonos.mesh.apps.sharing.zone.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.simulation.VirtualTime;

/** Uploads over legs of unequal speed, in virtual time. */
class UploadScheduleTest {
    private static final int CHUNKS = 450;
    private static final long ROUND_TRIP_MILLIS = 150;

    private final VirtualTime time = new VirtualTime();
    private final UploadSchedule schedule = new UploadSchedule(CHUNKS, 3);
    private final BitSet confirmed = new BitSet();
    private long endMillis;

    private final class Leg {
        private final int number;
        private final long chunkMillis;
        private int inFlight;
        private long freeAtMillis;

        Leg(int number, long chunkMillis) {
            this.number = number;
            this.chunkMillis = chunkMillis;
        }

        void fill() {
            for (List<Integer> batch = schedule.take(number, inFlight);
                    !batch.isEmpty();
                    batch = schedule.take(number, inFlight)) {
                batch.forEach(this::send);
            }
        }

        private void send(int chunk) {
            assertThat(chunk).isLessThan(confirmed.nextClearBit(0) + ZoneRequest.PutChunk.MAX_AHEAD);
            inFlight++;
            freeAtMillis = Math.max(freeAtMillis, time.nowMillis()) + chunkMillis;
            time.afterMillis(freeAtMillis + ROUND_TRIP_MILLIS - time.nowMillis(), () -> {
                inFlight--;
                confirmed.set(chunk);
                if (schedule.confirmed(number, chunk)) {
                    endMillis = time.nowMillis();
                }
                fill();
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"55, 110, 275", "275, 275, 55", "100, 100, 100", "50, 50, 1000000"})
    void theLegsCarryNineTenthsOfTheirSumEvenIfOneStalls(long first, long second, long third) {
        List.of(new Leg(0, first), new Leg(1, second), new Leg(2, third)).forEach(Leg::fill);
        time.passMillis(100_000);

        assertThat(confirmed.cardinality()).isEqualTo(CHUNKS);
        assertThat((double) CHUNKS / endMillis).isGreaterThan(0.9 * (1.0 / first + 1.0 / second + 1.0 / third));
    }

    @Test
    void whatALostLegCarriedGoesFirst() {
        List<Integer> lost = schedule.take(0, 0);
        schedule.legLost(lost);

        assertThat(schedule.take(1, 1)).isNotEmpty().isEqualTo(lost);
    }
}
