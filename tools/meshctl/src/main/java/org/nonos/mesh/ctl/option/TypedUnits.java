package org.nonos.mesh.ctl.option;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A number of units as people type it. It limits spending, so what has two readings is refused. */
final class TypedUnits implements ITypeConverter<Long> {

    private static final Pattern WHOLE = Pattern.compile("\\d+|[1-9]\\d{0,2}([,._'’\\h])\\d{3}(?:\\1\\d{3})*");

    /** Three digits behind the mark of 1,500k may be a group or a fraction; those of 0.125M are a fraction. */
    private static final Pattern SCALED =
            Pattern.compile("(?![1-9]\\d{0,2}[.,]\\d{3}\\D)(\\d+(?:[.,]\\d+)?)\\h?([kmg])");

    @Override
    public Long convert(String typed) {
        String text = TypedText.line(typed).toLowerCase(Locale.ROOT).replaceFirst("\\h*units?$", "");
        Matcher scaled = SCALED.matcher(text);
        try {
            if (WHOLE.matcher(text).matches()) {
                return new BigDecimal(text.replaceAll("\\D", "")).longValueExact();
            }
            if (scaled.matches()) {
                return new BigDecimal(scaled.group(1).replace(',', '.'))
                        .movePointRight(3 * (1 + "kmg".indexOf(scaled.group(2))))
                        .longValueExact();
            }
        } catch (ArithmeticException e) {
            throw new TypeConversionException("\"" + typed + "\" is too large, or is not a whole number of units");
        }
        throw new TypeConversionException(
                "\"" + typed + "\" is not a number of units; write it like 2000000, 2,000,000 or 2M");
    }
}
