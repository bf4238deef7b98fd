package org.nonos.mesh.protocol.text;

/**
 * What people typed or pasted, without what surrounds it there: space, quotes, brackets, the {@code >} of a quoted mail,
 * the full stop of the sentence that it stood in.
 */
public final class TypedText {

    private static final String OPENING = "\"'`´“”„‘’‚«»‹›<([{";
    private static final String CLOSING = "\"'`´“”„‘’‚«»‹›>)]}";
    private static final String ENDING = ".,;:!?";

    private TypedText() {}

    /**
     * A value that has no space inside, such as an id, an address, a key or an invitation: all space goes, line breaks
     * of mail programs included, and whatever stands around it.
     */
    public static String word(String typed) {
        StringBuilder word = new StringBuilder(typed.length());
        boolean atLineStart = true;
        for (int i = 0; i < typed.length(); i++) {
            char c = typed.charAt(i);
            boolean quotesMail = atLineStart && c == '>';
            if (!isSpace(c) && !quotesMail) {
                word.append(c);
            }
            atLineStart = c == '\n' || c == '\r' || atLineStart && (isSpace(c) || quotesMail);
        }
        int from = 0;
        int to = word.length();
        while (from < to && OPENING.indexOf(word.charAt(from)) >= 0) {
            from++;
        }
        while (from < to && (CLOSING + ENDING).indexOf(word.charAt(to - 1)) >= 0) {
            to--;
        }
        return word.substring(from, to);
    }

    /** A value that may have space inside, such as a name or a path: space around it goes, and one pair of {@link Quotes}. */
    public static String line(String typed) {
        String bare = strip(typed);
        int closing = Quotes.closing(bare);
        if (closing < 0 || closing != bare.length() - 1) {
            return bare;
        }
        String inside = bare.substring(1, closing);
        // French sets space inside its marks.
        return Quotes.isStraight(bare.charAt(0)) ? inside : strip(inside);
    }

    /** Without the space around it, of whatever kind. */
    public static String strip(String typed) {
        int from = 0;
        int to = typed.length();
        while (from < to && isSpace(typed.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(typed.charAt(to - 1))) {
            to--;
        }
        return typed.substring(from, to);
    }

    /** Space that is seen, space that is not (zero width, soft hyphens, marks of byte order and direction). */
    private static boolean isSpace(char c) {
        return Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || Character.getType(c) == Character.FORMAT
                || Character.isISOControl(c);
    }
}
