package org.nonos.mesh.protocol.text;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A short id is the first 8 to 63 hexadecimal digits of an id. It may end in the ellipsis with which it was printed. */
public final class ShortId {
    private static final int PRINTED_DIGITS = 8;
    private static final int ID_DIGITS = 2 * Bytes32.LENGTH;
    private static final int MAX_CHARS = 512;
    private static final Pattern FORM = Pattern.compile("(?:0x)?([0-9a-f]{8,63})(?:…|\\.{1,3})?");

    private final String digits;

    private ShortId(String digits) {
        this.digits = digits;
    }

    /** Returns nothing for any other text, including a whole id. */
    public static Optional<ShortId> of(String typed) {
        return Optional.of(typed)
                .filter(it -> it.length() <= MAX_CHARS)
                .map(it -> FORM.matcher(TypedText.word(it).toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(it -> new ShortId(it.group(1)));
    }

    public static String print(Bytes32 id) {
        return id.hex().substring(0, PRINTED_DIGITS);
    }

    public String digits() {
        return digits;
    }

    public boolean matches(String wholeId) {
        return wholeId.startsWith(digits);
    }

    /** Returns the cursor after which the matching ids begin in a list that is sorted by id. */
    public String cursor() {
        BigInteger lowest = new BigInteger(digits + "0".repeat(ID_DIGITS - digits.length()), 16);
        return lowest.signum() == 0 ? "" : String.format(Locale.ROOT, "%064x", lowest.subtract(BigInteger.ONE));
    }
}
