package org.nonos.mesh.rollout.follow;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** How long a follower waits before it takes a new version: a fixed time, or a random time between two bounds. */
public record FollowDelay(long minMillis, long maxMillis) {

    public static final FollowDelay NONE = new FollowDelay(0, 0);

    private static final long MAX_MILLIS = 30 * 86_400_000L;
    private static final int MAX_CHARS = 64;
    private static final String RULE =
            "a delay must be a time like 10m, or a range like 1m..10m with the shorter time first,"
                    + " and at most 30d";

    public FollowDelay {
        if (!isValid(minMillis, maxMillis)) {
            throw new IllegalArgumentException(RULE);
        }
    }

    /** Reads {@code 10m}, {@code 1m..10m} or {@code 1m-10m}. */
    public static Decoded<FollowDelay> parse(String typed) {
        String[] bounds = TypedText.line(typed).split("\\.\\.|-", 2);
        long min = millis(bounds[0].strip());
        long max = millis(bounds[bounds.length - 1].strip());
        return isValid(min, max) ? Decoded.ok(new FollowDelay(min, max)) : Decoded.refused("bad-delay", RULE);
    }

    private static long millis(String bound) {
        return Optional.of(bound.equals("0") ? "0s" : bound)
                .filter(it -> it.length() <= MAX_CHARS)
                .flatMap(Durations::parse)
                .map(Duration::toMillis)
                .orElse(-1L);
    }

    private static boolean isValid(long min, long max) {
        return 0 <= min && min <= max && max <= MAX_MILLIS;
    }

    public long drawMillis(RandomGenerator random) {
        return random.nextLong(minMillis, maxMillis + 1);
    }

    /** Returns a form that {@link #parse} reads. */
    public String text() {
        return minMillis + "ms.." + maxMillis + "ms";
    }
}
