package org.nonos.mesh.gateway.identity;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** What a passphrase file says: its text, whatever editor saved it, without the line ends at its end. */
public final class Passphrase implements AutoCloseable {

    private static final char LOST_LETTER = '\ufffd';

    private final byte[] saved;
    private final Decoded<byte[]> text;

    private Passphrase(byte[] saved, Decoded<byte[]> text) {
        this.saved = saved;
        this.text = text;
    }

    /** @param saved the whole file; wiped by {@link #close} */
    public static Passphrase of(byte[] saved) {
        return new Passphrase(saved, SavedText.decodeSecret(saved).then(Passphrase::plain));
    }

    /** In UTF-8; refused, as a sentence without its subject, where the file is no text that can be told. */
    public Decoded<byte[]> text() {
        return text;
    }

    /** The file's own bytes. */
    public byte[] bytes() {
        return withoutLineEnds(saved);
    }

    /** One way of writing lines, and none of what programs put where they could not read a letter. */
    private static Decoded<byte[]> plain(char[] read) {
        CharBuffer kept = CharBuffer.allocate(read.length);
        for (int i = 0; i < read.length; i++) {
            boolean ofLineEnd = read[i] == '\r' && i + 1 < read.length && read[i + 1] == '\n';
            boolean mark = read[i] == '\ufeff' && kept.position() == 0;
            if (read[i] == LOST_LETTER) {
                Arrays.fill(read, '\0');
                Arrays.fill(kept.array(), '\0');
                return Decoded.refused(
                        "lost-letters",
                        "contains U+FFFD, which replaces characters that another program could not read; write"
                                + " the file again");
            }
            if (!ofLineEnd && !mark) {
                kept.put(read[i]);
            }
        }
        Arrays.fill(read, '\0');
        kept.flip();
        return Decoded.ok(withoutLineEnds(taken(StandardCharsets.UTF_8.encode(kept), kept)));
    }

    /** The buffer's content; nothing of it or of its source stays behind. */
    private static byte[] taken(ByteBuffer encoded, CharBuffer source) {
        byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        encoded.clear().put(new byte[encoded.capacity()]);
        Arrays.fill(source.array(), '\0');
        return bytes;
    }

    private static byte[] withoutLineEnds(byte[] bytes) {
        int length = bytes.length;
        while (length > 0 && (bytes[length - 1] == '\n' || bytes[length - 1] == '\r')) {
            length--;
        }
        return Arrays.copyOf(bytes, length);
    }

    @Override
    public void close() {
        Arrays.fill(saved, (byte) 0);
        text.asOptional().ifPresent(utf8 -> Arrays.fill(utf8, (byte) 0));
    }

    @Override
    public String toString() {
        return "Passphrase";
    }
}
