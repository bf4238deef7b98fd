package org.nonos.mesh.protocol.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as people type and read them: 7d, 1.5h, "2 weeks", 1d12h. A month has 30 days. */
public final class Durations {

    private static final Pattern PART =
            Pattern.compile("\\G(" + TypedNumber.UNSIGNED + ")\\s*(\\p{L}+)[\\s,.]*", Pattern.UNICODE_CHARACTER_CLASS);

    private Durations() {}

    /**
     * Returns a duration that may be zero or negative. Empty if a number has no {@linkplain #unitMillis unit}, or if the sum is
     * no whole number of milliseconds that fits a long.
     */
    public static Optional<Duration> parse(String text) {
        String parts = text.replaceFirst("^[+-]", "");
        BigDecimal millis = BigDecimal.ZERO;
        int end = 0;
        for (Matcher part = PART.matcher(parts); part.find() && unitMillis(part.group(2)) > 0; end = part.end()) {
            millis = millis.add(
                    TypedNumber.value(part.group(1)).multiply(BigDecimal.valueOf(unitMillis(part.group(2)))));
        }
        if (end == 0 || end < parts.length()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Duration.ofMillis((text.startsWith("-") ? millis.negate() : millis).longValueExact()));
        } catch (ArithmeticException e) {
            return Optional.empty();
        }
    }

    /** Returns 0 for an unknown unit, and for M, which may mean minutes or months. */
    public static long unitMillis(String unit) {
        return switch (unit.equals("M") ? "" : unit.toLowerCase(Locale.ROOT)) {
            case "ms", "millis", "milliseconds" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> 1_000;
            case "m", "min", "mins", "minute", "minutes" -> 60_000;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> 86_400_000;
            case "w", "wk", "week", "weeks" -> 7 * 86_400_000L;
            case "mo", "month", "months" -> 30 * 86_400_000L;
            default -> 0;
        };
    }

    /** For measurements: "250 ms", "1.5 s". */
    public static String format(long millis) {
        return millis < 1_000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
    }

    /** For sentences, in the largest unit of which there are two: "90 seconds", "24 hours", "3 days". */
    public static String formatRounded(long millis) {
        for (String unit : List.of("days", "hours", "minutes")) {
            if (millis >= 2 * unitMillis(unit)) {
                return Math.round((double) millis / unitMillis(unit)) + " " + unit;
            }
        }
        long seconds = Math.ceilDiv(millis, 1_000);
        return Plurals.count(seconds, "second");
    }
}
