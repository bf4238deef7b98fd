package org.nonos.mesh.zone.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneVersion;
import org.nonos.mesh.zone.follow.FollowDelay;

/** Runs the core through its driver, with a host whose work takes virtual time. Release N is the capsule that was published N-th. */
class RolloutCoreTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final Bytes32 ZONE = Hashes.sha256();

    private final Map<Bytes32, Integer> numbers = new HashMap<>();
    private final List<Integer> taken = new ArrayList<>();
    private final Host host = new Host();
    private long nowMillis = 1_000 * DAY;
    private int epoch = 1;
    private int revision;
    private Optional<Bytes32> label = Optional.empty();
    private RolloutState stored = RolloutState.EMPTY;
    private RolloutDriver driver;
    private IntConsumer duringFetch = _ -> {};
    private boolean diskFull;

    private final class Host implements RolloutHost {
        @Override
        public Sighting lookUp() {
            return new Sighting(ZONE, new ZoneVersion(epoch, revision), 0, Long.MAX_VALUE, label, true);
        }

        @Override
        public void store(RolloutState state) {
            if (diskFull) {
                throw new RolloutFailure(RolloutFailure.Kind.BLOCKED, "full", "The disk is full.");
            }
            ByteWriter out = new ByteWriter();
            RolloutCodec.write(state, out);
            stored = RolloutCodec.read(new ByteReader(out.toArray()));
            assertThat(stored).isEqualTo(state);
        }

        @Override
        public void keep(RolloutEffect.Keep copies) {}

        @Override
        public Optional<Release.Details> judge(Release release) {
            return Optional.of(release.details());
        }

        @Override
        public long inspect(Release release) {
            return numbers.get(release.capsule());
        }

        @Override
        public Release.Details prepare(Release release, BooleanSupplier wanted) {
            duringFetch.accept(numbers.get(release.capsule()));
            return new Release.Details("alice/shop", "v", "site");
        }

        @Override
        public void switchTo(Release release, long sinceMillis) {
            taken.add(numbers.get(release.capsule()));
        }

        @Override
        public void activate(Release release, long sinceMillis) {}

        @Override
        public void withdraw() {}

        @Override
        public void log(RolloutEffect.Event event) {}
    }

    private void start(long delayMillis) {
        start(delayMillis, true);
    }

    private void start(long delayMillis, boolean keepsSuperseded) {
        driver = new RolloutDriver(
                stored,
                new RolloutPolicy(new FollowDelay(delayMillis, delayMillis), keepsSuperseded, HOUR, DAY),
                host,
                () -> Clocks.at(nowMillis),
                new Random(1));
    }

    /** Moves the label without the follower noticing. */
    private void point(int number) {
        label = Optional.of(Hashes.sha256(Integer.toString(number).getBytes(UTF_8)));
        numbers.put(label.get(), number);
        revision++;
    }

    private void look() {
        driver.report(new RolloutInput.Sighted(host.lookUp()));
    }

    private void release(int number, long thenMillis) {
        point(number);
        look();
        pass(thenMillis);
    }

    private void pass(long millis) {
        long endMillis = nowMillis + millis;
        while (true) {
            long idleMillis = driver.advance();
            if (idleMillis > endMillis - nowMillis && idleMillis > 0) {
                nowMillis = Math.max(nowMillis, endMillis);
                return;
            }
            nowMillis += idleMillis;
        }
    }

    @Test
    void releasesThatComeFasterThanTheDelayAreEachTakenAfterIt() {
        start(2 * DAY + HOUR);
        for (int number = 1; number <= 6; number++) {
            release(number, DAY);
        }

        assertThat(taken).containsExactly(1, 2, 3, 4);
        assertThat(driver.status().phase()).isEqualTo(RolloutStatus.Phase.WAITING);
        assertThat(driver.status().behindSinceMillis()).isZero();
    }

    @Test
    void aFollowerThatWasStoppedTakesOnlyTheNewestReleaseThatIsDue() {
        start(DAY);
        IntStream.rangeClosed(1, 4).forEach(number -> release(number, HOUR));
        nowMillis += DAY - 90 * MINUTE;

        start(DAY);
        pass(0);

        assertThat(taken).containsExactly(1, 3);
    }

    @Test
    @Tag("slow")
    void moreReleasesThanTheBacklogHoldsLengthenTheLagOnlySlightly() {
        int delayHours = 30 * 24;
        start(delayHours * HOUR);
        for (int number = 1; number <= 3 * delayHours; number++) {
            release(number, HOUR);
            assertThat(number - taken.getLast()).isLessThan(delayHours + 4 * delayHours / Backlog.MAX_WAITING);
        }

        assertThat(stored.backlog().waiting()).hasSizeLessThanOrEqualTo(Backlog.MAX_WAITING);
    }

    @ParameterizedTest
    @CsvSource({"2, 1 2", "3, 1 2 3", "4, 1 2 3 4"})
    void goingBackCancelsEverythingThatWasPublishedLater(int back, String expected) {
        start(DAY);
        release(1, 0);
        release(2, DAY);
        IntStream.rangeClosed(3, 5).forEach(number -> release(number, HOUR));

        release(back, 2 * DAY);

        assertThat(taken.stream().map(String::valueOf)).containsExactly(expected.split(" "));
    }

    @Test
    void goingBackToAReleaseThatTheFollowerNeverSawCancelsToo() {
        start(DAY);
        release(1, 0);
        point(2);
        release(3, HOUR);

        release(2, 2 * DAY);

        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void aNewKeyCancelsWhatAThiefHasPublished() {
        start(DAY);
        release(1, 0);
        release(2, HOUR);

        epoch++;
        release(3, 2 * DAY);

        assertThat(taken).containsExactly(1, 3);
    }

    @Test
    void removingTheLabelCancelsWhatWaits() {
        start(DAY);
        release(1, 0);
        release(2, HOUR);
        label = Optional.empty();
        revision++;
        look();

        release(3, 2 * DAY);

        assertThat(taken).containsExactly(1, 3);
    }

    @Test
    void theLabelIsReadAgainAfterALongFetch() {
        start(0);
        release(1, 0);
        duringFetch = _ -> {
            nowMillis += MINUTE;
            point(1);
        };

        release(2, HOUR);

        assertThat(taken).containsExactly(1);
    }

    @Test
    void releasesThatComeFasterThanTheyCanBeFetchedStillArrive() {
        start(0);
        release(1, 0);
        duringFetch = number -> {
            nowMillis += 10 * MINUTE;
            if (number < 40) {
                point(number + 1);
                look();
            }
        };

        release(2, 0);

        assertThat(taken).hasSizeGreaterThan(4).endsWith(40);
    }

    @Test
    void aSharedFolderThatNeverSettlesIsReportedAsBehind() {
        start(DAY, false);
        IntStream.rangeClosed(1, 6).forEach(number -> release(number, 12 * HOUR));

        assertThat(taken).containsExactly(1);
        assertThat(nowMillis - driver.status().behindSinceMillis()).isEqualTo(36 * HOUR);
    }

    @Test
    void aRecheckTriesAFailedReleaseAgainBeforeItsPauseHasEnded() {
        start(0);
        duringFetch = _ -> {
            throw new RolloutFailure(RolloutFailure.Kind.BLOCKED, "edited", "A file is in the way.");
        };
        release(1, HOUR);
        duringFetch = _ -> {};
        pass(0);
        assertThat(taken).isEmpty();

        driver.report(new RolloutInput.Recheck());
        pass(0);

        assertThat(taken).containsExactly(1);
    }

    @Test
    void nothingIsSwitchedWhileTheStateCannotBeStored() {
        start(0);
        release(1, 0);
        diskFull = true;
        release(2, HOUR);
        assertThat(taken).containsExactly(1);
        assertThat(driver.status().problem().orElseThrow()).hasMessageContaining("full");

        diskFull = false;
        pass(HOUR);
        assertThat(taken).containsExactly(1, 2);
    }
}
