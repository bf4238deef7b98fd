package org.nonos.mesh.zone;

import java.util.Locale;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** A name that a zone defines, such as {@code git} in {@code git.alice}: a DNS label in lower case. */
public record Label(String text) implements Comparable<Label> {

    static final int MAX_CHARS = 63;

    private static final Pattern FORM = Pattern.compile("(?!-)[a-z0-9-]{1," + MAX_CHARS + "}(?<!-)");
    private static final String RULE =
            "a label must have 1 to " + MAX_CHARS + " characters: a-z, 0-9 and inner hyphens";

    public Label {
        if (!isValid(text)) {
            throw new IllegalArgumentException(RULE);
        }
    }

    /** From what people type: in either case, in quotes. */
    public static Decoded<Label> parse(String typed) {
        String text = TypedText.line(typed).toLowerCase(Locale.ROOT);
        return isValid(text) ? Decoded.ok(new Label(text)) : Decoded.refused("bad-label", RULE + hintFor(text));
    }

    /** Returns a clause about the mistake that people make most often, or an empty text. */
    static String hintFor(String typed) {
        return typed.contains("_") ? "; write a hyphen instead of the underscore" : "";
    }

    static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }

    @Override
    public int compareTo(Label other) {
        return text.compareTo(other.text);
    }

    /** An address is a valid label too, so long labels are not shown. */
    @Override
    public String toString() {
        return text.length() <= Petname.MAX_CHARS ? text : "(" + text.length() + " characters)";
    }
}
