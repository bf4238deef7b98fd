package org.nonos.mesh.protocol.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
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
 * <p>A secret of 16 bytes or more is found anywhere, by keyed hashes of 16-byte windows at a fixed stride: the running time does
 * not depend on shorter matches, so it does not reveal a secret letter by letter. A shorter secret may be an ordinary word, and
 * counts only as a file's whole text.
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
    private static final int MAX_STRIDE_BYTES = 32;
    private static final int FILTER_BITS = 15;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final long hashKey;
    private final boolean[] filter = new boolean[1 << FILTER_BITS];
    private final List<Fingerprint> all = new ArrayList<>();
    private final List<Fingerprint> searched = new ArrayList<>();
    /** So short that a window falls within every secret. */
    private final int strideBytes;

    /**
     * @param kind as in {@link FoundSecret}
     * @param content in any encoding that {@link SavedText} reads; otherwise the bytes count
     */
    public record SecretFile(String kind, byte[] content) {}

    /** @param windows the hashes of those at offset 0, 1, and so on */
    private record Fingerprint(String kind, int length, long[] windows, Bytes32 digest) {}

    /** @param hashKey random */
    public KnownSecrets(List<SecretFile> files, long hashKey) {
        this(List.of(), List.of(), files, new SplittableRandom(hashKey).nextLong() | 1);
    }

    private KnownSecrets(
            List<Fingerprint> earlier, List<Fingerprint> searchedEarlier, List<SecretFile> files, long hashKey) {
        this.hashKey = hashKey;
        all.addAll(earlier);
        searchedEarlier.forEach(this::searchFor);
        for (SecretFile file : files) {
            byte[] secret = normalise(file.content());
            if (secret.length > 0) {
                add(file.kind(), secret);
            }
        }
        strideBytes =
                searched.stream().mapToInt(it -> it.windows().length).min().orElse(MAX_STRIDE_BYTES);
    }

    /** Returns these secrets together with further ones. */
    public KnownSecrets and(List<SecretFile> files) {
        return new KnownSecrets(all, searched, files, hashKey);
    }

    private void add(String kind, byte[] secret) {
        long[] windows = new long[Math.clamp(secret.length - WINDOW_BYTES + 1L, 0, MAX_STRIDE_BYTES)];
        Arrays.setAll(windows, at -> hash(secret, at));
        Fingerprint print = new Fingerprint(kind, secret.length, windows, Hashes.sha256(secret));
        all.add(print);
        if (secret.length >= WINDOW_BYTES && !SecretFormat.TOKEN.startsAt(secret, 0, secret.length)) {
            searchFor(print);
        }
    }

    private void searchFor(Fingerprint print) {
        searched.add(print);
        Arrays.stream(print.windows()).forEach(hash -> filter[slot(hash)] = true);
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
        int last = searched.isEmpty() ? -1 : Math.min(end - WINDOW_BYTES, to + strideBytes);
        for (int window = from; window <= last; window += strideBytes) {
            if (filter[slot(hash(bytes, window))]) {
                Optional<Match> match = matchAround(bytes, window, end).filter(it -> it.at() < to);
                if (match.isPresent()) {
                    return match;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Match> matchAround(byte[] bytes, int window, int end) {
        long hash = hash(bytes, window);
        for (Fingerprint it : searched) {
            for (int at = Math.max(0, window - strideBytes + 1); at <= window; at++) {
                if (it.windows()[window - at] == hash
                        && at + it.length() <= end
                        && it.digest().equals(Hashes.sha256(Arrays.copyOfRange(bytes, at, at + it.length())))) {
                    return Optional.of(new Match(it.kind(), at));
                }
            }
        }
        return Optional.empty();
    }

    private long hash(byte[] bytes, int at) {
        long first = (long) LONGS.get(bytes, at) * hashKey;
        return ((first ^ (first >>> 32)) + (long) LONGS.get(bytes, at + Long.BYTES)) * hashKey;
    }

    private static int slot(long hash) {
        return (int) (hash >>> (Long.SIZE - FILTER_BITS));
    }
}
