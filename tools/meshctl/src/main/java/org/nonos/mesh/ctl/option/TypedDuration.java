package org.nonos.mesh.ctl.option;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A duration as people type it: 7d, 1.5h, "2 weeks", 1d12h. A number without a unit is refused. */
public final class TypedDuration implements ITypeConverter<Duration> {

    private static final Pattern PART = Pattern.compile("\\G(\\d{1,9}(?:[.,]\\d{1,2})?)\\h*(\\p{Alpha}+)[\\h,.]*");

    @Override
    public Duration convert(String typed) {
        String text = TypedText.line(typed);
        long seconds = 0;
        int end = 0;
        for (Matcher part = PART.matcher(text); part.find() && unitSeconds(part.group(2)) > 0; end = part.end()) {
            seconds += Math.round(Double.parseDouble(part.group(1).replace(',', '.')) * unitSeconds(part.group(2)));
        }
        if (end < text.length() || seconds <= 0) {
            throw new TypeConversionException("\"" + typed + "\" is no duration like 30min, 12h, 7d or 2w");
        }
        return Duration.ofSeconds(seconds);
    }

    /** 0 for an unknown unit, and for M, which may mean minutes or months. */
    private static int unitSeconds(String unit) {
        return switch (unit.equals("M") ? "" : unit.toLowerCase(Locale.ROOT)) {
            case "s", "sec", "secs", "second", "seconds" -> 1;
            case "m", "min", "mins", "minute", "minutes" -> 60;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600;
            case "d", "day", "days" -> 86_400;
            case "w", "wk", "week", "weeks" -> 7 * 86_400;
            case "mo", "month", "months" -> 30 * 86_400;
            default -> 0;
        };
    }
}
