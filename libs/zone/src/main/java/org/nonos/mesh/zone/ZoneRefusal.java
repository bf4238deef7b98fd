package org.nonos.mesh.zone;

import java.util.Locale;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Decoded;

/** The codes of this library's refusals, and of {@link ZoneException}, that callers tell apart. */
public enum ZoneRefusal {
    EXPIRED,
    WITHDRAWN,
    UNREACHABLE,
    FUTURE_HEAD,
    OUTDATED,
    UNKNOWN_PETNAME,
    UNKNOWN_LABEL,
    TOO_LARGE,
    TOO_FRAGMENTED,
    SIZE_CHANGED,
    MISTYPED,
    CUT_OFF,
    /** Any other code, or none. */
    OTHER;

    public static ZoneRefusal of(String code) {
        return Stream.of(values())
                .filter(it -> it.code().equals(code))
                .findFirst()
                .orElse(OTHER);
    }

    public static ZoneRefusal of(Decoded<?> decoded) {
        return of(decoded.refusalCode());
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
