package org.nonos.mesh.ctl.view;

import java.util.Locale;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Plurals;

/** Numbers as people read them. */
public final class Sizes {

    private Sizes() {}

    /** Decimal units, three digits: "1.23 MB". */
    public static String bytes(long bytes) {
        return ByteSizes.format(bytes);
    }

    /** Every digit, in groups of three: "1,234,567". */
    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Returns "1 file" or "1,234 files". */
    public static String count(long number, String noun) {
        return count(number) + " " + Plurals.form(number, noun, noun + "s");
    }

    public static String rate(long bytes, long millis) {
        return bytes(bytes * 1000 / Math.max(1, millis)) + "/s";
    }

    public static String seconds(long millis) {
        return Durations.format(millis);
    }

    /** The first eight characters of an id or address. */
    public static String brief(String id) {
        return id.length() <= 8 ? id : id.substring(0, 8);
    }
}
