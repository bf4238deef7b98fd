package org.nonos.mesh.protocol.text;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Also reads UTF-16 without a byte-order mark, and UTF-32 with one, as releases up to 0.6.0 did. This is only for migrations, and for
 * published files, which nobody can save again. Everything else uses {@link SavedText}.
 */
public final class OldEncodings {

    private OldEncodings() {}

    /** Without a mark, the text must begin with an ASCII character, as JSON and settings files do. */
    public static Decoded<String> decode(byte[] bytes) {
        int start = bytes.length < Integer.BYTES ? -1 : ByteBuffer.wrap(bytes).getInt();
        if (start == 0x0000feff || start == 0xfffe0000) {
            return decode(bytes, StandardCharsets.UTF_32);
        }
        if (start != -1 && (bytes[0] == 0 || bytes[1] == 0)) {
            return decode(bytes, bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }
        return SavedText.decode(bytes);
    }

    private static Decoded<String> decode(byte[] bytes, Charset charset) {
        return SavedText.decode(bytes, charset).then(characters -> Decoded.ok(new String(characters)));
    }
}
