package org.nonos.mesh.protocol.secret;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The form of generated tokens and passphrases: 64 hexadecimal digits, of which 16 are a fixed prefix and 48 are random. The
 * prefix tells them from hashes and ids, so that they are recognised without being known.
 */
public final class SecretText {

    static final String PREFIX = "5ec2e70fa90de5c7";
    static final Pattern FORM = Pattern.compile(PREFIX + "[0-9a-f]{48}");

    private static final int RANDOM_BYTES = 24;

    private SecretText() {}

    /** A new secret with 192 random bits. */
    public static String generate(SecureRandom random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return PREFIX + HexFormat.of().formatHex(bytes);
    }
}
