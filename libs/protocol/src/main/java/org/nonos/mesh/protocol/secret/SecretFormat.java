package org.nonos.mesh.protocol.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The secrets of any node that their format gives away. Service, onion and proof keys are derived, and have no files. */
enum SecretFormat {
    /** Magic, version, and Argon2id parameters in the ranges that a node accepts. Every backup contains one. */
    IDENTITY_KEY(
            "a node's identity key",
            "NMI",
            "(?s)NMIK[\\x01\\x02]\\x00[\\x00-\\x10]..\\x00[\\x01-\\x40][\\x01-\\x10].{76}"),
    /** The schema as SQLite stores it. A database tells a node's guards, its accounts and what it has read. */
    DATABASE(
            "a node's database",
            "CREATE",
            "CREATE TABLE [rt]_[a-z_]{1,31} \\(k BLOB PRIMARY KEY, v BLOB NOT NULL\\) WITHOUT ROWID"),
    /** Of obfs4proxy's state file. */
    BRIDGE_KEY("the key of an obfs4 bridge", "drbg", "drbg-seed\": ?\"[0-9a-f]{48}\""),
    /** Magic and the body's length: 32 bytes of a root key, a good 7 KiB of a working key. */
    ZONE_KEY("a zone's key", "NMZ", "(?s)NMZ(R1\\x00\\x20|W1\\x1c.).{64}"),
    /** A root key in Base64, as it is exported. */
    EXPORTED_ZONE_KEY("a zone's root key", "Tk1", "Tk1aUjEAI[A-Za-z0-9+/]{55}"),
    /** The header alone may stand in a manual, so the key must follow it. */
    APPROVAL_KEY("a maintainer's approval key", "MESH", "MESH APPROVAL PRIVATE KEY-----\\s+[A-Za-z0-9+/]{40}"),
    TOKEN("a node's token or passphrase", SecretText.PREFIX, SecretText.FORM.pattern());

    static final List<SecretFormat> ALL = List.of(values());

    private static final int MAX_BYTES = 128;
    private static final Pattern TOKEN_FILE = Pattern.compile("(.*/)?((admin|read|local)-token|passphrase)");
    private static final Pattern UNPREFIXED_TOKEN = Pattern.compile("[0-9a-f]{48}|[0-9a-f]{64}");

    final String kind;
    final String magic;
    private final Pattern form;

    SecretFormat(String kind, String magic, String form) {
        this.kind = kind;
        this.magic = magic;
        this.form = Pattern.compile(form);
    }

    boolean startsAt(byte[] bytes, int at, int end) {
        return hasMagic(bytes, at, end, magic)
                && form.matcher(new String(bytes, at, Math.min(MAX_BYTES, end - at), ISO_8859_1))
                        .lookingAt();
    }

    /** Finds a secret in a whole file's text, whose bytes do not show it if it was saved as UTF-16. */
    static Optional<String> kindIn(String text) {
        return Stream.of(APPROVAL_KEY, EXPORTED_ZONE_KEY, BRIDGE_KEY)
                .filter(it -> it.form.matcher(text).find())
                .map(it -> it.kind)
                .findFirst();
    }

    /** A token of release 0.1.0 looks like any hash, so it takes the file's name as well. */
    static boolean isTokenFile(String name, String text) {
        return SecretText.FORM.matcher(text).find()
                || (UNPREFIXED_TOKEN.matcher(text).matches()
                        && TOKEN_FILE.matcher(name).matches());
    }

    static boolean hasMagic(byte[] bytes, int at, int end, String magic) {
        for (int i = 0; i < magic.length(); i++) {
            if (at + i >= end || bytes[at + i] != (byte) magic.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
