package org.nonos.mesh.ctl.option;

import java.time.Duration;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An option's {@linkplain Durations duration}: positive, and rounded to seconds. */
public final class TypedDuration implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String typed) {
        return Durations.parse(TypedText.line(typed))
                .map(exact -> Duration.ofSeconds(exact.plusMillis(500).toSeconds()))
                .filter(Duration::isPositive)
                .orElseThrow(() -> new TypeConversionException(
                        "\"" + typed + "\" is not a duration; write it like 30min, 12h, 7d or 2w"));
    }
}
