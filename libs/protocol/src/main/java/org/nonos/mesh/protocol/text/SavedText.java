package org.nonos.mesh.protocol.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Decodes a text that an editor, a shell or a mail program has saved. It is UTF-16 if its byte-order mark says so, and otherwise
 * UTF-8. Other bytes are refused, because a guess could silently read one text as another.
 */
public final class SavedText {

    private SavedText() {}

    /** Refusals are whole sentences without their subject, as in "is not UTF-8 (line 3): save it as UTF-8". */
    public static Decoded<String> decode(byte[] bytes) {
        return decodeSecret(bytes).then(characters -> Decoded.ok(new String(characters)));
    }

    /**
     * Returns the text, or throws what the caller makes of the refusal.
     *
     * @param failure is given a sentence without its subject
     */
    public static <E extends Exception> String read(byte[] bytes, Function<String, E> failure) throws E {
        return switch (decode(bytes)) {
            case Decoded.Ok<String>(String text) -> text;
            case Decoded.Refused<String> refused -> throw failure.apply(refused.detail());
        };
    }

    /** The same as {@link #decode} for a secret: no copy of it is left in memory but the characters that are returned. */
    public static Decoded<char[]> decodeSecret(byte[] bytes) {
        return decode(bytes, charsetOf(bytes));
    }

    /** Decodes a text that is only searched for ASCII patterns. Malformed bytes become U+FFFD instead of being refused. */
    public static String forSearch(byte[] bytes) {
        return new String(bytes, charsetOf(bytes));
    }

    /** The JDK's decoder of UTF-16 takes the byte order from the mark, and drops the mark. */
    private static Charset charsetOf(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    static Decoded<char[]> decode(byte[] bytes, Charset charset) {
        char[] text = new char[bytes.length];
        CharBuffer out = CharBuffer.wrap(text);
        try {
            boolean malformed = charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes), out, true)
                    .isError();
            int line = 1;
            for (int i = 0; i < out.position(); i++) {
                // UTF-16 without a mark is often valid UTF-8, and only its zero bytes show the mistake.
                if (text[i] < ' ' && "\t\n\r\f".indexOf(text[i]) < 0) {
                    return Decoded.refused(
                            "not-text",
                            "contains control characters (line " + line
                                    + "), so it is not text, or is UTF-32, or UTF-16 without a byte-order mark: save it as UTF-8");
                }
                line += text[i] == '\n' ? 1 : 0;
            }
            if (malformed) {
                return Decoded.refused(
                        "not-" + charset.name().toLowerCase(Locale.ROOT),
                        "is not " + charset.name() + " (line " + line
                                + "), and may be in a Windows code page: save it as UTF-8");
            }
            boolean marked = charset.equals(StandardCharsets.UTF_8) && out.position() > 0 && text[0] == '\ufeff';
            return Decoded.ok(Arrays.copyOfRange(text, marked ? 1 : 0, out.position()));
        } finally {
            Arrays.fill(text, '\0');
        }
    }
}
