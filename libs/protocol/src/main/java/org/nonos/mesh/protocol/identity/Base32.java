package org.nonos.mesh.protocol.identity;

import java.io.ByteArrayOutputStream;
import org.nonos.mesh.protocol.wire.Decoded;

/** RFC 4648 §6 in lower case, without padding. */
public final class Base32 {

    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";

    private Base32() {}

    public static String encode(byte[] bytes) {
        StringBuilder text = new StringBuilder(digits(bytes.length));
        int buffer = 0;
        int bits = 0;
        for (byte b : bytes) {
            buffer = buffer << 8 | (b & 0xff);
            bits += 8;
            while (bits >= 5) {
                bits -= 5;
                text.append(ALPHABET.charAt(buffer >> bits & 31));
            }
            buffer &= (1 << bits) - 1;
        }
        if (bits > 0) {
            text.append(ALPHABET.charAt(buffer << 5 - bits & 31));
        }
        return text.toString();
    }

    /** How many digits so many bytes have. */
    public static int digits(int bytes) {
        return (bytes * 8 + 4) / 5;
    }

    public static boolean isDigit(char c) {
        return valueOf(c) >= 0;
    }

    /** -1 for what is no digit. */
    private static int valueOf(char c) {
        if (c >= 'a' && c <= 'z') {
            return c - 'a';
        }
        return c >= '2' && c <= '7' ? c - '2' + 26 : -1;
    }

    /** Refuses characters outside the alphabet and left-over bits that are not zero, so every value has one text. */
    public static Decoded<byte[]> decode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() * 5 / 8);
        int buffer = 0;
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = valueOf(text.charAt(i));
            if (digit < 0) {
                return Decoded.refused("bad-base32", "character " + (i + 1) + " is not one of a-z, 2-7");
            }
            buffer = buffer << 5 | digit;
            bits += 5;
            if (bits >= 8) {
                bits -= 8;
                bytes.write(buffer >> bits);
                buffer &= (1 << bits) - 1;
            }
        }
        if (bits >= 5 || buffer != 0) {
            return Decoded.refused("bad-base32", "the text does not end on a whole byte");
        }
        return Decoded.ok(bytes.toByteArray());
    }
}
