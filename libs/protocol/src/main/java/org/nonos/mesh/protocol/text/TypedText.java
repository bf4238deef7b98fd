package org.nonos.mesh.protocol.text;

import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * What people typed or pasted, without what surrounds it there: space, quotes, brackets, the {@code >} of a quoted mail,
 * the full stop of the sentence that it stood in.
 */
public final class TypedText {

    private static final String OPENING = "\"'`´“”„‘’‚«»‹›<([{";
    private static final String CLOSING = "\"'`´“”„‘’‚«»‹›>)]}";
    private static final String ENDING = ".,;:!?";

    /** These characters look like a space: no-break and narrow spaces, tabs, line breaks, and the empty Braille pattern. */
    private static final Pattern BLANK = Pattern.compile("[\\h\\v\\x{2800}&&[^\\x{180e}]]");

    /** These characters show nothing: controls, format characters other than joiners, variation selectors and fillers. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\x{34f}\\x{115f}\\x{1160}\\x{17b4}\\x{17b5}\\x{180b}-\\x{180f}"
                    + "\\x{3164}\\x{fe00}-\\x{fe0f}\\x{ffa0}\\x{e0100}-\\x{e01ef}&&[^\\x{200c}\\x{200d}]]");

    /** A joiner changes the shapes of Arabic and Indic letters and of emoji, and shows nothing after any other character. */
    private static final Pattern JOINERS = Pattern.compile(
            "([\\x{600}-\\x{dff}\\p{IsExtended_Pictographic}\\p{IsEmoji_Modifier}][\\x{200c}\\x{200d}])|[\\x{200c}\\x{200d}]");

    private static final Pattern HYPHEN = Pattern.compile("[\\x{2010}\\x{2011}]");
    private static final Pattern LIGATURE = Pattern.compile("[\\x{fb00}-\\x{fb06}]");

    /** Matches control characters, line separators and direction marks. They could break a line of output, or reverse the text beside them. */
    public static final Pattern LAYOUT =
            Pattern.compile("[\\p{Cc}\\x{061c}\\x{200e}\\x{200f}\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}]");

    private TypedText() {}

    /** Returns whether a free text can be shown as it is: it is well-formed Unicode, and has none of the {@link #LAYOUT} characters. */
    public static boolean isPlainLine(String text) {
        return !LAYOUT.matcher(text).find()
                && text.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE);
    }

    /**
     * Returns the one spelling of a name that identifies something, so that names which look the same are equal. Every kind of space
     * becomes a plain one, invisible characters go, typeset hyphens and ligatures become plain, and accents are composed (NFC). Similar letters of
     * different alphabets stay different.
     */
    public static String name(String typed) {
        String visible = INVISIBLE.matcher(BLANK.matcher(typed).replaceAll(" ")).replaceAll("");
        String plain = HYPHEN.matcher(JOINERS.matcher(visible).replaceAll("$1")).replaceAll("-");
        String letters =
                LIGATURE.matcher(plain).replaceAll(it -> Normalizer.normalize(it.group(), Normalizer.Form.NFKC));
        return Normalizer.normalize(strip(letters), Normalizer.Form.NFC);
    }

    /** Returns the one spelling of a name that an operator gives to a node: that of {@link #name}, with single blanks and plain apostrophes. */
    public static String nodeName(String typed) {
        return name(typed).replaceAll(" +", " ").replace('’', '\'');
    }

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
