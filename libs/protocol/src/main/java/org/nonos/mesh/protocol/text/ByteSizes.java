package org.nonos.mesh.protocol.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers of bytes as people type and read them. 5G and 5 GB are decimal, and 5GiB is binary. */
public final class ByteSizes {

    private static final Pattern SIZE =
            Pattern.compile("([+-]?" + TypedNumber.UNSIGNED + ")\\h*(?:([kmgt])(i)?)?(?:b|bytes?)?\\.?");
    private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB");

    private ByteSizes() {}

    /** Returns the exact number of bytes, which the caller rounds and checks against its range; empty for other text. */
    public static Optional<BigDecimal> parse(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
        BigDecimal unit =
                BigDecimal.valueOf(size.group(3) == null ? 1_000 : 1_024).pow(power);
        return Optional.of(TypedNumber.value(size.group(1)).multiply(unit));
    }

    /** For tables and progress: "12 B", "1.23 MB", "45.0 MB". */
    public static String format(long bytes) {
        return bytes < 1_000 ? bytes + " B" : scaled(bytes, 2);
    }

    /** For sentences: "12 bytes", "1.2 MB", "45 MB". */
    public static String formatRounded(long bytes) {
        return bytes < 1_000 ? Plurals.count(bytes, "byte") : scaled(bytes, 1);
    }

    private static String scaled(long bytes, int maxDecimals) {
        double value = bytes / 1_000.0;
        int unit = 0;
        while (value >= 999.5 && unit < UNITS.size() - 1) {
            value /= 1_000;
            unit++;
        }
        int decimals = maxDecimals;
        while (decimals > 0 && Math.round(value * Math.pow(10, decimals)) >= Math.pow(10, maxDecimals + 1)) {
            decimals--;
        }
        return String.format(Locale.ROOT, "%." + decimals + "f %s", value, UNITS.get(unit));
    }
}
