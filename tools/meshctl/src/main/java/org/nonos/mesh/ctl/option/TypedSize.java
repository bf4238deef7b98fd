package org.nonos.mesh.ctl.option;

import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Bytes as people type them. As in settings, 5G and 5 GB are decimal, and 5GiB is binary. */
public final class TypedSize implements ITypeConverter<Long> {

    /** Below this, the unit was forgotten. */
    private static final long MIN_BYTES = 1_000;

    @Override
    public Long convert(String typed) {
        return ByteSizes.parse(TypedText.line(typed).replace("_", ""))
                .map(exact -> Math.round(exact.doubleValue()))
                .filter(bytes -> bytes >= MIN_BYTES && bytes < Long.MAX_VALUE)
                .orElseThrow(() -> new TypeConversionException(
                        "\"" + typed + "\" is not a size; write it like 5G, 1.5 TB or 500MiB"));
    }
}
