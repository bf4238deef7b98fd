package org.nonos.mesh.protocol.text;

import java.util.List;

/** Quotation marks, straight and as word processors set them in various languages. */
public final class Quotes {

    /** Any mark closes any other of its family: languages differ in which one opens, and editors replace only one of two. */
    private static final List<String> FAMILIES = List.of("\"“”„‟″＂〝〞〟", "'‘’‚‛′＇", "«»", "‹›", "「」", "『』");

    /** A regular expression for any one mark. */
    public static final String ANY = "[" + String.join("", FAMILIES) + "]";

    private Quotes() {}

    public static boolean isStraight(char mark) {
        return mark == '"' || mark == '\'';
    }

    /**
     * The index of the mark that closes the one with which the text begins, or -1. Between a pair of straight marks,
     * typographic ones are ordinary characters.
     */
    public static int closing(String text) {
        if (text.isEmpty()) {
            return -1;
        }
        char opening = text.charAt(0);
        int same = text.indexOf(opening, 1);
        if (isStraight(opening) && same > 0) {
            return same;
        }
        String family = FAMILIES.stream()
                .filter(it -> it.indexOf(opening) >= 0)
                .findFirst()
                .orElse("");
        for (int i = 1; i < text.length(); i++) {
            boolean apostrophe = i + 1 < text.length()
                    && Character.isLetter(text.charAt(i - 1))
                    && Character.isLetter(text.charAt(i + 1));
            if (family.indexOf(text.charAt(i)) >= 0 && !apostrophe) {
                return i;
            }
        }
        return -1;
    }
}
