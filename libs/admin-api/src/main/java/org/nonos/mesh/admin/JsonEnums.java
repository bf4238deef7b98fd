package org.nonos.mesh.admin;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Enums for string fields. The records keep the strings, because a newer node may send values that no enum has. */
public final class JsonEnums {

    private JsonEnums() {}

    /** The constant as JSON spells it: {@code CANNOT_TELL} is {@code cannot-tell}. */
    public static String text(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the constant with that {@link #text}, or {@code unknown}. */
    public static <E extends Enum<E>> E parse(@Nullable String text, E unknown) {
        for (E constant : unknown.getDeclaringClass().getEnumConstants()) {
            if (text(constant).equals(text)) {
                return constant;
            }
        }
        return unknown;
    }
}
