package org.nonos.mesh.protocol.realm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** The keys that a node accepts, with the preferred one first. It prints as their fingerprints. */
public final class RealmKeys {

    public static final int MAX_KEYS = 8;
    public static final int MAX_FILE_BYTES = 65_536;
    public static final String SETTING = "mesh.realm-key-file";

    /** This file in the gateway's folder shows that the node has run with a key. It holds the key file's path. */
    public static final String MARK_FILE = "closed";

    /** A node of an open mesh has no key. {@link #parse} never returns this. */
    public static final RealmKeys NONE = new RealmKeys(Map.of());

    private static final Pattern HEX = Pattern.compile("(\\p{XDigit}{2}){32,64}");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{43}=");

    /** Random bytes have fewer distinct values less than once in a trillion keys. */
    private static final int MIN_DISTINCT = 15;

    private final List<RealmKey> keys;
    private final List<String> texts;

    private RealmKeys(Map<RealmKey, String> written) {
        this.keys = List.copyOf(written.keySet());
        this.texts = List.copyOf(written.values());
    }

    /** Returns the line of a new key. */
    public static String generate(RandomGenerator random) {
        byte[] secret = new byte[RealmKey.MIN_BYTES];
        random.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /** Reads a key file. A refusal is a sentence without its subject, and never quotes the file. */
    public static Decoded<RealmKeys> parse(byte[] file) {
        return file.length > MAX_FILE_BYTES
                ? Decoded.refused("too-long", "is larger than 64 KiB, so it is not a key file")
                : SavedText.decode(file).then(text -> parseLines(text.lines().toList()));
    }

    private static Decoded<RealmKeys> parseLines(List<String> lines) {
        Map<RealmKey, String> written = new LinkedHashMap<>();
        for (int number = 1; number <= lines.size(); number++) {
            String text = lines.get(number - 1).split("#", 2)[0].strip();
            if (text.isEmpty()) {
                continue;
            }
            if (!looksLikeKey(text)) {
                return Decoded.refused(
                        "bad-key",
                        "has " + Plurals.count(text.length(), "character") + " in line " + number
                                + Plurals.form(text.length(), " that is", " that are")
                                + " not a key of 64 hexadecimal digits");
            }
            byte[] secret = secretOf(text);
            if (isWeak(secret)) {
                return Decoded.refused("weak-key", "has a weak key in line " + number + ", whose bytes are not random");
            }
            written.putIfAbsent(new RealmKey(secret), text);
            if (written.size() > MAX_KEYS) {
                return Decoded.refused("too-many-keys", "has more than " + MAX_KEYS + " keys");
            }
        }
        return written.isEmpty() ? Decoded.refused("no-key", "contains no key") : Decoded.ok(new RealmKeys(written));
    }

    private static byte[] secretOf(String text) {
        return text.endsWith("=")
                ? Base64.getDecoder().decode(text)
                : HexFormat.of().parseHex(text);
    }

    private static Stream<String> spellings(String text) {
        byte[] secret = secretOf(text);
        return Stream.of(
                text,
                HexFormat.of().formatHex(secret),
                HexFormat.of().withUpperCase().formatHex(secret),
                Base64.getEncoder().encodeToString(secret));
    }

    /** Returns whether the text has the form of a key, and so must not be printed. */
    public static boolean looksLikeKey(String text) {
        return HEX.matcher(text).matches() || BASE64.matcher(text).matches();
    }

    /** Finds repeated patterns, counting and encoded text. No test can find the hash of a password. */
    private static boolean isWeak(byte[] secret) {
        int[] values =
                IntStream.range(0, secret.length).map(i -> secret[i] & 0xff).toArray();
        IntStream steps = IntStream.range(1, values.length).map(i -> (values[i] - values[i - 1]) & 0xff);
        return IntStream.of(values).distinct().count() < MIN_DISTINCT
                || steps.distinct().count() < MIN_DISTINCT
                || IntStream.of(values).allMatch(it -> it == '\n' || (it >= ' ' && it <= '~'));
    }

    /**
     * Returns whether one of these keys is a known key with another joined to it, as by {@code cat} after a file without its last line break.
     *
     * @param known holds fingerprints
     */
    public boolean joins(Collection<String> known) {
        return texts.stream()
                .map(RealmKeys::secretOf)
                .filter(it -> it.length == 2 * RealmKey.MIN_BYTES)
                .flatMap(it -> Stream.of(
                        Arrays.copyOf(it, RealmKey.MIN_BYTES), Arrays.copyOfRange(it, RealmKey.MIN_BYTES, it.length)))
                .anyMatch(half -> known.contains(new RealmKey(half).fingerprint()));
    }

    public List<RealmKey> all() {
        return keys;
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    public List<String> fingerprints() {
        return keys.stream().map(RealmKey::fingerprint).toList();
    }

    /** Returns each key as the file spells it and in its other usual spellings, for the search that keeps secrets from being published. */
    public List<KnownSecrets.SecretFile> asSecrets() {
        return texts.stream()
                .flatMap(RealmKeys::spellings)
                .distinct()
                .map(text -> new KnownSecrets.SecretFile("this mesh's realm key", text.getBytes(UTF_8)))
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RealmKeys it && keys.equals(it.keys);
    }

    @Override
    public int hashCode() {
        return keys.hashCode();
    }

    @Override
    public String toString() {
        return String.join(", ", fingerprints());
    }
}
