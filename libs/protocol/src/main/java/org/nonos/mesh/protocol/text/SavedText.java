package org.nonos.mesh.protocol.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The characters of a text that an editor, a shell or a mail program saved, in the encoding that it plainly has: what its
 * byte-order mark says, else UTF-16 where the zero bytes of Latin letters give it away, else UTF-8. Anything else is
 * refused, since a guess between code pages would read one text as another without a word.
 */
public final class SavedText {

    private enum Mark {
        UTF_8(StandardCharsets.UTF_8, "\u00ef\u00bb\u00bf"),
        // Before UTF-16, whose mark its own begins with.
        UTF_32LE(Charset.forName("UTF-32LE"), "\u00ff\u00fe\0\0"),
        UTF_32BE(Charset.forName("UTF-32BE"), "\0\0\u00fe\u00ff"),
        UTF_16LE(StandardCharsets.UTF_16LE, "\u00ff\u00fe"),
        UTF_16BE(StandardCharsets.UTF_16BE, "\u00fe\u00ff");

        private final Charset charset;
        private final String bytes;

        /** @param bytes one character each */
        Mark(Charset charset, String bytes) {
            this.charset = charset;
            this.bytes = bytes;
        }

        boolean begins(byte[] text) {
            return text.length >= bytes.length()
                    && new String(text, 0, bytes.length(), StandardCharsets.ISO_8859_1).equals(bytes);
        }
    }

    private SavedText() {}

    /** Refusals are whole sentences without their subject, as in "is not UTF-8 (line 3): save it as UTF-8". */
    public static Decoded<String> decode(byte[] bytes) {
        return decodeSecret(bytes).then(characters -> Decoded.ok(new String(characters)));
    }

    /** The same for a secret: no copy of it is left in memory but the characters that are returned. */
    public static Decoded<char[]> decodeSecret(byte[] bytes) {
        for (Mark mark : Mark.values()) {
            if (mark.begins(bytes)) {
                return decode(bytes, mark.bytes.length(), mark.charset);
            }
        }
        return decode(bytes, 0, unmarked(bytes));
    }

    private static Charset unmarked(byte[] bytes) {
        int[] zeros = new int[2];
        for (int i = 0; i < bytes.length; i++) {
            zeros[i & 1] += bytes[i] == 0 ? 1 : 0;
        }
        int most = bytes.length / 2;
        if (bytes.length % 2 == 0 && zeros[0] + zeros[1] > most / 2) {
            if (zeros[0] == 0) {
                return StandardCharsets.UTF_16LE;
            }
            if (zeros[1] == 0) {
                return StandardCharsets.UTF_16BE;
            }
        }
        return StandardCharsets.UTF_8;
    }

    private static Decoded<char[]> decode(byte[] bytes, int from, Charset charset) {
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes, from, bytes.length - from);
        CharBuffer out = CharBuffer.allocate(bytes.length - from);
        try {
            CoderResult end = decoder.decode(in, out, true);
            if (end.isError()) {
                return Decoded.refused(
                        "not-" + charset.name().toLowerCase(java.util.Locale.ROOT),
                        "is not " + charset.name() + " (line " + line(out)
                                + "), and may be in a Windows code page: save it as UTF-8");
            }
            decoder.flush(out);
            out.flip();
            for (int i = 0; i < out.length(); i++) {
                if (isNoText(out.charAt(i))) {
                    out.position(i);
                    return Decoded.refused(
                            "not-text",
                            "contains control characters (line " + line(out) + "), so it is not a text file");
                }
            }
            return Decoded.ok(Arrays.copyOfRange(out.array(), 0, out.limit()));
        } finally {
            Arrays.fill(out.array(), '\0');
        }
    }

    private static int line(CharBuffer read) {
        int line = 1;
        for (int i = 0; i < read.position(); i++) {
            line += read.array()[i] == '\n' ? 1 : 0;
        }
        return line;
    }

    private static boolean isNoText(char c) {
        return c < ' ' && c != '\t' && c != '\n' && c != '\r' && c != '\f';
    }
}
