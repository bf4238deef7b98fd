package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A socket receives TLS records in packets, in virtual time, and wakes its reader as Linux would. */
class ReadTurnsTest {

    private static final int PACKET_BYTES = 1_448;
    private static final int CELL_RECORD_BYTES = 4_119;
    private static final int FULL_RECORD_BYTES = 16_401;
    private static final int MEGABYTE = 1_000_000;

    private final ReadTurns turns = new ReadTurns();
    private long nowMicros;
    private int wakeUps;
    private long longestWaitMicros;

    private static byte[] records(int count, int length) {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        for (int i = 0; i < count; i++) {
            stream.writeBytes(new byte[] {23, 3, 3, (byte) (length >> 8), (byte) length});
            stream.writeBytes(new byte[length]);
        }
        return stream.toByteArray();
    }

    private void receive(byte[] stream, int bytesPerSecond) {
        int read = 0;
        int arrived = 0;
        long readAtMicros = nowMicros;
        while (read < stream.length) {
            nowMicros += 1_000_000L * PACKET_BYTES / bytesPerSecond;
            arrived = Math.min(stream.length, arrived + PACKET_BYTES);
            boolean inTurn = nowMicros - readAtMicros < turns.turnMicros();
            if (arrived - read >= (inTurn ? ReadTurns.BATCH_BYTES : turns.neededBytes())) {
                int start = read;
                turns.read(offset -> Byte.toUnsignedInt(stream[start + offset]), arrived - read, nowMicros);
                wakeUps++;
                longestWaitMicros = Math.max(longestWaitMicros, nowMicros - readAtMicros);
                readAtMicros = nowMicros;
                read = arrived;
            }
            assertThat(nowMicros - readAtMicros)
                    .as("a wait for bytes that never come")
                    .isLessThan(1_000_000);
        }
    }

    /** Returns the turn that the first packet of one more full record begins, and then completes that record. */
    private long nextTurnMicros() {
        byte[] record = records(1, FULL_RECORD_BYTES);
        turns.read(offset -> Byte.toUnsignedInt(record[offset]), PACKET_BYTES, nowMicros);
        long micros = turns.turnMicros();
        turns.read(_ -> 0, record.length - PACKET_BYTES, nowMicros);
        return micros;
    }

    @Test
    void aLineOf40MbitWakesItsReaderAboutOnceForEachBatch() {
        receive(records(200, FULL_RECORD_BYTES), 5 * MEGABYTE);
        wakeUps = 0;

        receive(records(10 * MEGABYTE / FULL_RECORD_BYTES, FULL_RECORD_BYTES), 5 * MEGABYTE);

        // The same bytes arrive in 6,900 packets.
        assertThat(wakeUps).isBetween(230, 250);
    }

    @Test
    void aTurnEndsInTimeOnASlowerLine() {
        receive(records(200, FULL_RECORD_BYTES), MEGABYTE);

        assertThat(longestWaitMicros).isBetween(ReadTurns.MAX_TURN_MICROS, ReadTurns.MAX_TURN_MICROS + 2_000);
    }

    @Test
    void aSmallFileWaitsForNoTurn() {
        receive(records(100, FULL_RECORD_BYTES), 5 * MEGABYTE);

        assertThat(turns.neededBytes()).isEqualTo(1);
        assertThat(nextTurnMicros()).isZero();
    }

    @Test
    void requestsWaitForNoTurnHoweverManyThereAre() {
        for (int request = 0; request < 1_000; request++) {
            receive(records(1, CELL_RECORD_BYTES), 5 * MEGABYTE);

            assertThat(turns.turnMicros()).isZero();
        }
    }

    @Test
    void aLinkIsIdleAgainAfterAPause() {
        receive(records(200, FULL_RECORD_BYTES), 5 * MEGABYTE);
        assertThat(nextTurnMicros()).isPositive();

        nowMicros += ReadTurns.PAUSE_MICROS + 1;
        receive(records(4, FULL_RECORD_BYTES), 5 * MEGABYTE);

        assertThat(nextTurnMicros()).isZero();
    }

    @Test
    void aFastLineWaitsForNoTurn() {
        receive(records(200, FULL_RECORD_BYTES), 100 * MEGABYTE);

        assertThat(nextTurnMicros()).isZero();
    }

    @Test
    void noBytesMakeTheThresholdLargerThanABatch() {
        Random random = new Random(1);
        for (int read = 0; read < 10_000; read++) {
            turns.read(_ -> random.nextInt(256), 1 + random.nextInt(PACKET_BYTES), read * 300L);

            assertThat(turns.neededBytes()).isBetween(1, ReadTurns.BATCH_BYTES);
            assertThat(turns.turnMicros()).isBetween(0L, ReadTurns.MAX_TURN_MICROS);
        }
    }
}
