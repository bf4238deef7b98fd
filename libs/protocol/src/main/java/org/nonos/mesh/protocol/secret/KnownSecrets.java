package org.nonos.mesh.protocol.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Secrets that only comparison can find: those that an operator chose, or that release 0.1.0 generated. Immutable, and holds
 * hashes only.
 *
 * <p>A secret of 16 bytes or more is found anywhere, by a keyed rolling hash (Rabin–Karp): unlike that of a search which skips
 * ahead, its running time does not reveal a secret letter by letter. A shorter one may be an ordinary word, and counts only as
 * a file's whole text.
 */
public final class KnownSecrets {

    /** Of a file that holds one secret. */
    public static final int MAX_FILE_BYTES = 4_100;

    public static final KnownSecrets NONE = new KnownSecrets(List.of(), 0);

    /** Where a data folder keeps such secrets, and the kind of each. */
    public static final Map<String, String> DATA_FOLDER_FILES = Map.of(
            "gateway/admin-token", "this node's admin token",
            "gateway/read-token", "this node's read-only token",
            "gateway/passphrase", "this node's passphrase",
            "passphrase", "this node's passphrase",
            "local-token", "this node's local token");

    private static final int WINDOW_BYTES = 16;
    private static final int FILTER_BITS = 12;

    private final long[] gear;
    private final boolean[] filter = new boolean[1 << FILTER_BITS];
    private final List<Fingerprint> all = new ArrayList<>();
    private final List<Fingerprint> searched = new ArrayList<>();

    /**
     * @param kind as in {@link FoundSecret}
     * @param content in any encoding that {@link SavedText} reads; otherwise the bytes count
     */
    public record SecretFile(String kind, byte[] content) {}

    private record Fingerprint(String kind, int length, long windowHash, Bytes32 digest) {}

    /** @param hashKey random */
    public KnownSecrets(List<SecretFile> files, long hashKey) {
        gear = new SplittableRandom(hashKey).longs(256).toArray();
        for (SecretFile file : files) {
            byte[] secret = normalise(file.content());
            if (secret.length > 0) {
                add(file.kind(), secret);
            }
        }
    }

    private void add(String kind, byte[] secret) {
        long hash = 0;
        for (int i = 0; i < Math.min(WINDOW_BYTES, secret.length); i++) {
            hash = roll(hash, secret[i]);
        }
        Fingerprint print = new Fingerprint(kind, secret.length, hash, Hashes.sha256(secret));
        all.add(print);
        if (secret.length >= WINDOW_BYTES && !SecretFormat.TOKEN.startsAt(secret, 0, secret.length)) {
            searched.add(print);
            filter[slot(hash)] = true;
        }
    }

    /** A file's text in UTF-8, without the white space around it. */
    static byte[] normalise(byte[] file) {
        return SavedText.decode(file)
                .asOptional()
                .map(text -> text.replace("\r\n", "\n").strip().getBytes(UTF_8))
                .orElseGet(() -> new String(file, ISO_8859_1).strip().getBytes(ISO_8859_1));
    }

    Optional<String> kindOf(byte[] normalised) {
        return all.stream()
                .filter(it -> it.length() == normalised.length && it.digest().equals(Hashes.sha256(normalised)))
                .map(Fingerprint::kind)
                .findFirst();
    }

    record Match(String kind, int at) {}

    /** The first secret that starts in {@code [from, to)} and ends by {@code end}. */
    Optional<Match> search(byte[] bytes, int from, int to, int end) {
        int last = searched.isEmpty() ? from : Math.min(end, to + WINDOW_BYTES - 1);
        long hash = 0;
        for (int i = from; i < last; i++) {
            hash = roll(hash, bytes[i]);
            if (filter[slot(hash)]) {
                int at = i + 1 - WINDOW_BYTES;
                for (Fingerprint it : searched) {
                    if (it.windowHash() == hash
                            && at >= from
                            && at + it.length() <= end
                            && it.digest().equals(Hashes.sha256(Arrays.copyOfRange(bytes, at, at + it.length())))) {
                        return Optional.of(new Match(it.kind(), at));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private long roll(long hash, byte next) {
        return (hash << (Long.SIZE / WINDOW_BYTES)) + gear[next & 0xff];
    }

    private static int slot(long hash) {
        return (int) (hash >>> (Long.SIZE - FILTER_BITS));
    }
}
