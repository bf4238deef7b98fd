package org.nonos.mesh.rollout.follow;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The wait between two rounds of a follow. Waiting at a mirror keeps a circuit busy, so it is done only while the zone changes. After
 * that the pauses grow with the time for which it has been quiet, unless signals announce its changes.
 */
public final class FollowPause {
    private static final long ACTIVE_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final long EXPECTED_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final long USUAL_MILLIS = Duration.ofMinutes(20).toMillis();
    private static final long SIGNALLED_MILLIS = Duration.ofMinutes(40).toMillis();
    private static final long METERED_MILLIS = Duration.ofHours(3).toMillis();
    private static final int QUIET_PER_PAUSE = 4;
    private static final long FIRST_RETRY_MILLIS = 5_000;
    private static final long MIN_WAIT_MILLIS = 1_000;

    /** @param confirmed whether another node has shown that version */
    public record Round(String version, boolean confirmed) {}

    /**
     * The end of one wait at a mirror.
     *
     * @param newer whether the mirror says that it has a later version
     * @param waited false if no mirror would wait
     * @param metered whether this node's connection is metered
     */
    public record News(boolean newer, boolean waited, boolean metered) {}

    /** Lets time pass. It may return early after {@link #expectNews}. */
    @FunctionalInterface
    public interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    private final @Nullable Duration every;
    private final boolean live;
    private final Supplier<News> mirror;
    private final LongSupplier clock;
    private final Sleeper sleeper;
    private final RandomGenerator random;
    private volatile long expectedUntilMillis = Long.MIN_VALUE;
    private long retryMillis = FIRST_RETRY_MILLIS;
    private String version = "";
    private long changedAtMillis;
    private boolean metered;
    private volatile boolean signalled;
    private volatile boolean signalledPromptly;
    private boolean succeeded;

    /** Whether a node has said that there is a later version. */
    private boolean announced;

    /**
     * @param every the mean of all pauses; null: they adapt
     * @param live wait at a mirror however quiet the zone is
     * @param mirror waits for news of the last round
     */
    public FollowPause(
            @Nullable Duration every,
            boolean live,
            Supplier<News> mirror,
            LongSupplier clock,
            Sleeper sleeper,
            RandomGenerator random) {
        this.random = random;
        this.every = every;
        this.live = live;
        this.mirror = mirror;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /**
     * From now on, signals announce the changes, so a lookup only makes up for a missed one.
     *
     * @param promptly whether signals also replace the wait at a mirror after a change, which costs each relay about 2 kB a second
     */
    public void relyOnSignals(boolean promptly) {
        signalled = true;
        signalledPromptly = promptly;
    }

    /** Treats the zone as changing for a minute, because there is a sign of a new version. Any thread may call it. */
    public void expectNews() {
        expectedUntilMillis = clock.getAsLong() + EXPECTED_MILLIS;
    }

    private boolean isNewsExpected() {
        return clock.getAsLong() < expectedUntilMillis;
    }

    /** Whether the next round can do without a full lookup. */
    public boolean expectsNoNews() {
        return succeeded && !announced && !isNewsExpected();
    }

    /** @param round the last one, unless it has failed */
    public void await(Optional<Round> round) throws InterruptedException {
        succeeded = round.filter(Round::confirmed).isPresent();
        if (every != null) {
            sleeper.sleep(jitter(every.toMillis()));
            return;
        }
        if (round.isPresent() && !round.get().version().equals(version)) {
            version = round.get().version();
            changedAtMillis = clock.getAsLong();
            expectedUntilMillis = Long.MIN_VALUE;
            retryMillis = FIRST_RETRY_MILLIS;
        } else if (announced && succeeded) {
            // A node that announces versions which no lookup finds must not keep this one busy.
            backOff();
        }
        announced = false;
        if (!succeeded) {
            backOff();
        } else if (isActive()) {
            waitAtMirror();
        } else {
            retryMillis = FIRST_RETRY_MILLIS;
            sleeper.sleep(jitter(quietPauseMillis()));
        }
    }

    private long quietPauseMillis() {
        if (metered) {
            return METERED_MILLIS;
        }
        return signalled ? SIGNALLED_MILLIS : Math.min(USUAL_MILLIS, quietMillis() / QUIET_PER_PAUSE);
    }

    private long quietMillis() {
        return clock.getAsLong() - changedAtMillis;
    }

    private boolean isActive() {
        return live || isNewsExpected() || (!metered && !signalledPromptly && quietMillis() < ACTIVE_MILLIS);
    }

    private void waitAtMirror() throws InterruptedException {
        long endMillis = clock.getAsLong() + jitter(USUAL_MILLIS);
        while (isActive() && clock.getAsLong() < endMillis) {
            long askedAtMillis = clock.getAsLong();
            News news = mirror.get();
            metered = news.metered() || (metered && !news.waited());
            if (news.newer()) {
                announced = true;
                return;
            }
            if (!news.waited() || clock.getAsLong() - askedAtMillis < MIN_WAIT_MILLIS) {
                // Only a full lookup finds another mirror to wait at.
                succeeded = false;
                backOff();
                return;
            }
            retryMillis = FIRST_RETRY_MILLIS;
            if (isNewsExpected()) {
                // This mirror may have missed the version, so the next round asks the others too.
                succeeded = false;
                return;
            }
        }
    }

    private void backOff() throws InterruptedException {
        sleeper.sleep(jitter(isNewsExpected() ? FIRST_RETRY_MILLIS : retryMillis));
        retryMillis = Math.min(
                2 * (isNewsExpected() ? FIRST_RETRY_MILLIS : retryMillis), metered ? METERED_MILLIS : USUAL_MILLIS);
    }

    /** A fixed rhythm would let a directory recognise this reader. */
    private long jitter(long meanMillis) {
        return meanMillis / 2 + random.nextLong(meanMillis);
    }
}
