package org.nonos.mesh.ctl.option;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Bytes as people type them. As in settings, 5G and 5 GB are decimal, and 5GiB is binary. */
public final class TypedSize implements ITypeConverter<Long> {

    private static final Pattern SIZE = Pattern.compile("(\\d+(?:[.,]\\d{1,2})?)\\h*(?:([kmgt])(i)?)?(?:b|bytes?)?");

    /** Below this, the unit was forgotten. */
    private static final long MIN_BYTES = 1_000;

    @Override
    public Long convert(String typed) {
        Matcher size =
                SIZE.matcher(TypedText.line(typed).toLowerCase(Locale.ROOT).replace("_", ""));
        if (size.matches()) {
            int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
            long bytes = Math.round(Double.parseDouble(size.group(1).replace(',', '.'))
                    * Math.pow(size.group(3) == null ? 1_000 : 1_024, power));
            if (bytes >= MIN_BYTES && bytes < Long.MAX_VALUE) {
                return bytes;
            }
        }
        throw new TypeConversionException("\"" + typed + "\" is no size like 5G, 1.5 TB or 500MiB");
    }
}
