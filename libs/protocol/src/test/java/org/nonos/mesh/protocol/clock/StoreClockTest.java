package org.nonos.mesh.protocol.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

class StoreClockTest implements Rows {
    private static final long START = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;

    private record Row(long position, long datedAtMillis, long trueMillis, long runningMillis) {}

    private final Map<Byte, byte[]> disk = new HashMap<>();
    private long trueMillis = START;
    private long runningMillis;
    private long aheadMillis;
    private long position;
    private boolean confirmed;
    private StoreClock clock = new StoreClock(this, _ -> confirmed);

    @Override
    public Optional<byte[]> get(String table, byte[] key) {
        return Optional.ofNullable(disk.get(key[0]));
    }

    @Override
    public List<Write> after(String table, byte[] afterKey, int limit) {
        throw new UnsupportedOperationException();
    }

    private List<Write> run(long millis) {
        trueMillis += millis;
        runningMillis += millis;
        clock.turnTo(new Clocks(trueMillis + aheadMillis, 1_000 * runningMillis), position + 1);
        List<Write> writes = new ArrayList<>();
        clock.save(writes);
        writes.forEach(write -> disk.put(write.key()[0], write.value()));
        return writes;
    }

    private void restartAfter(long millis) {
        trueMillis += millis;
        confirmed = false;
        clock = new StoreClock(this, _ -> confirmed);
        run(0);
    }

    private void confirm() {
        confirmed = true;
        run(0);
    }

    private Row store() {
        run(0);
        return new Row(++position, trueMillis + aheadMillis, trueMillis, runningMillis);
    }

    private long ageOf(Row row) {
        return clock.ageMillis(row.position(), row.datedAtMillis());
    }

    @ParameterizedTest
    @ValueSource(longs = {8 * DAY, 20_000 * DAY, -2 * DAY, -START})
    void rowsAgeByTheRunningTimeBeforeDuringAndAfterAWrongClock(long jumpMillis) {
        confirm();
        Row before = store();
        confirmed = false;
        aheadMillis = jumpMillis;
        Row during = store();
        run(DAY);
        assertThat(List.of(ageOf(before), ageOf(during))).containsOnly(DAY);
        assertThat(clock.believedMillis()).isEqualTo(Math.min(trueMillis, trueMillis + jumpMillis));

        aheadMillis = 0;
        restartAfter(0);
        confirm();
        run(DAY);

        assertThat(List.of(ageOf(before), ageOf(during))).containsOnly(2 * DAY);
        assertThat(clock.believedMillis()).isEqualTo(trueMillis);
    }

    @Test
    void aConfirmedAbsenceAgesOnlyTheRowsFromBeforeIt() {
        confirm();
        Row old = store();
        aheadMillis = -START;
        restartAfter(20 * DAY);
        Row booted = store();
        aheadMillis = 0;
        run(1_000);
        assertThat(ageOf(old)).isEqualTo(1_000);

        confirm();

        assertThat(ageOf(old)).isEqualTo(20 * DAY + 1_000);
        assertThat(ageOf(booted)).isEqualTo(1_000);
    }

    @Test
    void rowsFromAClockThatWasConfirmedWronglyDoNotLieInTheFuture() {
        aheadMillis = 400 * DAY;
        confirm();
        Row row = store();

        aheadMillis = 0;
        run(DAY);

        assertThat(ageOf(row)).isEqualTo(DAY);
    }

    @Test
    void aNodeWithoutPeersBelievesAJumpAfterAMonthOfRunning() {
        run(0);
        restartAfter(100 * DAY);
        run(StoreClock.MAX_DOUBT_MILLIS - 1);
        assertThat(clock.believedMillis()).isEqualTo(trueMillis - 100 * DAY);
        assertThat(clock.lastJumpMillis()).isEqualTo(100 * DAY);

        run(1);

        assertThat(clock.believedMillis()).isEqualTo(trueMillis);
        assertThat(clock.lastJumpMillis()).isZero();
    }

    @Test
    void confirmedRestartsLeaveNothingBehindAndOthersABoundedRow() {
        confirm();
        int stretchBytes = disk.get((byte) 0).length;
        for (int i = 0; i < 10; i++) {
            restartAfter(DAY);
            confirm();
        }
        assertThat(disk.get((byte) 0)).hasSize(stretchBytes);

        for (int i = 0; i < 2 * StoreClock.MAX_STRETCHES; i++) {
            restartAfter(DAY);
        }
        assertThat(disk.get((byte) 0)).hasSize(StoreClock.MAX_STRETCHES * stretchBytes);
    }

    @Test
    void anIdleClockIsSavedRarely() {
        confirm();

        assertThat(run(StoreClock.SAVE_MILLIS - 1)).isEmpty();
        assertThat(run(1)).hasSize(1);
    }

    static LongStream seeds() {
        return LongStream.range(0, 50);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anAgeLiesBetweenTheRunningTimeAndTheTrueTime(long seed) {
        Random random = new Random(seed);
        List<Row> rows = new ArrayList<>();
        confirm();
        for (int i = 0; i < 200; i++) {
            switch (random.nextInt(5)) {
                case 0 -> restartAfter(random.nextInt(20) * DAY);
                case 1 -> {
                    aheadMillis = random.nextBoolean() ? 0 : random.nextInt(-20_000, 20_000) * DAY;
                    confirmed = false;
                }
                case 2 -> confirmed = aheadMillis == 0;
                default -> rows.add(store());
            }
            run(random.nextInt(3) * DAY);
            for (Row row : rows) {
                assertThat(ageOf(row)).isBetween(runningMillis - row.runningMillis(), trueMillis - row.trueMillis());
            }
        }
    }
}
