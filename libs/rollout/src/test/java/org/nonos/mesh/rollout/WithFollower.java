package org.nonos.mesh.rollout;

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
import java.util.function.IntPredicate;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.zone.ZoneVersion;

/** Runs the core through its driver, with a host whose work takes virtual time. Release N is the capsule that was published N-th. */
abstract class WithFollower {
    static final long MINUTE = 60_000;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;
    private static final int MAX_STEPS = 2_000;
    static final Bytes32 ZONE = Hashes.sha256();

    final Map<Bytes32, Integer> numbers = new HashMap<>();
    final List<Integer> taken = new ArrayList<>();
    final Host host = new Host();
    long nowMillis = 1_000 * DAY;
    long aheadMillis;
    boolean seesJump = true;
    int epoch = 1;
    int revision;
    Optional<Bytes32> label = Optional.empty();
    RolloutState stored = RolloutState.EMPTY;
    RolloutDriver driver;
    IntConsumer duringFetch = _ -> {};
    boolean diskFull;
    boolean confirmed = true;
    Optional<Bytes32> companion = Optional.empty();
    Runnable duringLookup = () -> {};
    IntPredicate isIntact = _ -> true;
    BooleanSupplier fetchIsWanted;
    RolloutEffect.Keep kept;
    final List<RolloutEffect.Event> events = new ArrayList<>();

    /** This is the number of the release that the host serves, or 0. */
    int served;

    final class Host implements RolloutHost {
        @Override
        public Sighting lookUp() {
            duringLookup.run();
            return new Sighting(ZONE, new ZoneVersion(epoch, revision), 0, Long.MAX_VALUE, label, confirmed, companion);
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
        public void keep(RolloutEffect.Keep copies) {
            kept = copies;
        }

        @Override
        public Optional<Release.Details> judge(Release release) {
            return Optional.of(release.details()).filter(_ -> isIntact.test(numbers.get(release.capsule())));
        }

        @Override
        public long inspect(Release release) {
            return numbers.get(release.capsule());
        }

        @Override
        public Release.Details prepare(Release release, BooleanSupplier wanted) {
            fetchIsWanted = wanted;
            duringFetch.accept(numbers.get(release.capsule()));
            return new Release.Details("alice/shop", "v", "site");
        }

        @Override
        public void switchTo(Release release, long sinceMillis) {
            taken.add(numbers.get(release.capsule()));
        }

        @Override
        public void activate(Release release, long sinceMillis) {
            served = numbers.get(release.capsule());
        }

        @Override
        public void withdraw() {
            served = 0;
        }

        @Override
        public void log(RolloutEffect.Event event) {
            events.add(event);
        }
    }

    void start(long delayMillis) {
        start(delayMillis, true);
    }

    void start(long delayMillis, boolean keepsSuperseded) {
        driver = new RolloutDriver(
                stored,
                new RolloutPolicy(new FollowDelay(delayMillis, delayMillis), keepsSuperseded, HOUR, DAY),
                host,
                () -> new Clocks(nowMillis + aheadMillis, 1_000 * nowMillis, nowMillis + (seesJump ? 0 : aheadMillis)),
                new Random(1));
    }

    /** Moves the label without the follower noticing. */
    void point(int number) {
        label = Optional.of(Hashes.sha256(Integer.toString(number).getBytes(UTF_8)));
        numbers.put(label.get(), number);
        revision++;
    }

    void look() {
        driver.report(new RolloutInput.Sighted(host.lookUp()));
    }

    void release(int number, long thenMillis) {
        point(number);
        look();
        pass(thenMillis);
    }

    void pass(long millis) {
        long endMillis = nowMillis + millis;
        for (int step = 0; step < MAX_STEPS; step++) {
            long idleMillis = driver.advance();
            if (idleMillis > endMillis - nowMillis && idleMillis > 0) {
                nowMillis = Math.max(nowMillis, endMillis);
                return;
            }
            nowMillis += idleMillis;
        }
        throw new AssertionError("the core never comes to rest");
    }
}
