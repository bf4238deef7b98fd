package org.nonos.mesh.protocol.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Searches a stream of any length for a node's secrets, in bounded memory: at every offset, and inside ZIP, gzip and tar. The
 * content is clean only if {@link #finish} finds nothing. For one stream and one thread at a time; no input makes it throw.
 */
public final class SecretScanner {

    /** Levels of compression within each other. */
    private static final int MAX_DEPTH = 3;
    /** On each level. More than one, since what looks like a header may be none. */
    private static final int MAX_OPEN_ENTRIES = 4;
    /** Inflated bytes for each byte of input: twice what one level of deflate can reach. */
    private static final int MAX_EXPANSION = 2 * 1_032;

    private static final int WINDOW_BYTES = 24 * 1024;
    private static final int LOOKAHEAD_BYTES = KnownSecrets.MAX_FILE_BYTES + 1_024;
    /** Indexed by two bytes: whether they are among the first three of a magic. */
    private static final boolean[] MAGIC_PAIRS = magicPairs();

    private final KnownSecrets known;
    private final String name;
    private final int depth;
    private final AtomicLong inflateBudgetBytes;
    private final List<DeflatedEntry> open = new ArrayList<>();
    /** Grows to {@link #WINDOW_BYTES}: a folder may have very many small files, each with a scanner. */
    private byte[] window = new byte[0];

    private int scanned;
    private int filled;
    private String storedEntry = "";
    private long storedEntryEnd;
    private Optional<FoundSecret> found = Optional.empty();

    /** @param name of the file that is scanned; may be empty */
    public SecretScanner(KnownSecrets known, String name) {
        this(known, name, 0, new AtomicLong());
    }

    private SecretScanner(KnownSecrets known, String name, int depth, AtomicLong inflateBudgetBytes) {
        this.known = known;
        this.name = name;
        this.depth = depth;
        this.inflateBudgetBytes = inflateBudgetBytes;
    }

    /** Takes the next bytes. A secret is reported up to 24 KiB after it has passed, and from then on. */
    public Optional<FoundSecret> update(byte[] bytes, int offset, int length) {
        inflateBudgetBytes.addAndGet((long) length * MAX_EXPANSION);
        append(bytes, offset, length);
        return found;
    }

    /** Ends the stream. */
    public Optional<FoundSecret> finish() {
        Optional<String> wholeFile = scanned == 0 ? checkWholeFile(name, 0, filled) : Optional.empty();
        scanUpTo(filled);
        // The most exact description: an archive's entry, else whose secret the whole file is.
        if (wholeFile.isPresent() && found.map(FoundSecret::entry).orElse("").isEmpty()) {
            found = wholeFile.map(kind -> new FoundSecret(kind, ""));
        }
        open.forEach(entry -> entry.finish().ifPresent(this::report));
        open.clear();
        return found;
    }

    /** Whether more is wanted. */
    boolean acceptInflated(byte[] bytes, int length) {
        append(bytes, 0, length);
        // The first level is bounded by itself, so a bomb inside an archive does not hide what follows it.
        return found.isEmpty() && (depth == 1 || inflateBudgetBytes.addAndGet(-length) > 0);
    }

    private void append(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length && found.isEmpty(); ) {
            int part = Math.min(length - done, WINDOW_BYTES - filled);
            if (filled + part > window.length) {
                window = Arrays.copyOf(window, filled == 0 ? part : WINDOW_BYTES);
            }
            System.arraycopy(bytes, offset + done, window, filled, part);
            for (DeflatedEntry entry : open) {
                entry.update(window, filled, part).ifPresent(this::report);
            }
            open.removeIf(DeflatedEntry::hasEnded);
            filled += part;
            done += part;
            if (filled == WINDOW_BYTES) {
                scanUpTo(filled - LOOKAHEAD_BYTES);
                slide(scanned - EntryHeader.TAR_MAGIC_AT);
            }
        }
    }

    private void slide(int dropped) {
        System.arraycopy(window, dropped, window, 0, filled - dropped);
        filled -= dropped;
        scanned -= dropped;
        storedEntryEnd -= dropped;
    }

    private void scanUpTo(int limit) {
        Optional<KnownSecrets.Match> match = known.search(window, scanned, limit, filled);
        int to = Math.min(filled - 3, match.map(KnownSecrets.Match::at).orElse(limit));
        for (int at = nextMagic(window, scanned, to); at < to && found.isEmpty(); at = nextMagic(window, at + 1, to)) {
            inspect(at);
        }
        match.ifPresent(it -> report(new FoundSecret(it.kind(), entryAt(it.at()))));
        scanned = limit;
    }

    /** Where a magic may start. Every second pair suffices, since each magic has two. */
    private static int nextMagic(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at += 2) {
            if (isMagicPair(bytes[at + 1], bytes[at + 2])) {
                if (isMagicPair(bytes[at], bytes[at + 1])) {
                    return at;
                }
                if (isMagicPair(bytes[at + 2], bytes[at + 3])) {
                    return at + 1;
                }
            }
        }
        return to;
    }

    private static boolean isMagicPair(byte first, byte second) {
        return MAGIC_PAIRS[((first & 0xff) << 8) | (second & 0xff)];
    }

    private void inspect(int at) {
        for (SecretFormat format : SecretFormat.ALL) {
            if (format.startsAt(window, at, filled)) {
                report(new FoundSecret(format.kind, entryAt(at)));
            }
        }
        EntryHeader.at(window, at, filled).ifPresent(header -> enter(header, at));
    }

    private void enter(EntryHeader header, int at) {
        String outer = entryAt(at);
        String path = outer + (outer.isEmpty() || header.name().isEmpty() ? "" : "/") + header.name();
        if (!header.deflated()) {
            checkWholeFile(header.name(), header.dataAt(), header.storedBytes())
                    .ifPresent(kind -> report(new FoundSecret(kind, path)));
            if (outer.isEmpty()) {
                storedEntry = header.name();
                storedEntryEnd = header.dataAt() + header.storedBytes();
            }
        } else if (depth < MAX_DEPTH && open.size() < MAX_OPEN_ENTRIES) {
            DeflatedEntry entry = new DeflatedEntry(
                    path, header.dataAt() - at, new SecretScanner(known, header.name(), depth + 1, inflateBudgetBytes));
            entry.update(window, at, filled - at).ifPresent(this::report);
            if (!entry.hasEnded()) {
                open.add(entry);
            }
        }
    }

    private Optional<String> checkWholeFile(String fileName, int from, long length) {
        if (length > KnownSecrets.MAX_FILE_BYTES || from + length > filled) {
            return Optional.empty();
        }
        byte[] file = Arrays.copyOfRange(window, from, from + (int) length);
        // Zero bytes between its letters must not hide a secret, as in UTF-16 without a byte-order mark.
        return checkText(fileName, KnownSecrets.normalise(file))
                .or(() -> Optional.of(new String(file, ISO_8859_1))
                        .filter(it -> it.indexOf(0) >= 0)
                        .map(it -> KnownSecrets.normalise(it.replace("\0", "").getBytes(ISO_8859_1)))
                        .flatMap(it -> checkText(fileName, it)));
    }

    private Optional<String> checkText(String fileName, byte[] text) {
        return known.kindOf(text)
                .or(() -> SecretFormat.kindIn(new String(text, ISO_8859_1)))
                .or(() -> SecretFormat.isTokenFile(fileName, new String(text, ISO_8859_1))
                        ? Optional.of(SecretFormat.TOKEN.kind)
                        : Optional.empty());
    }

    private String entryAt(int at) {
        return at < storedEntryEnd ? storedEntry : "";
    }

    private void report(FoundSecret secret) {
        if (found.isEmpty()) {
            found = Optional.of(secret);
        }
    }

    private static boolean[] magicPairs() {
        boolean[] pairs = new boolean[1 << 16];
        Stream.concat(SecretFormat.ALL.stream().map(format -> format.magic), EntryHeader.MAGICS.stream())
                .forEach(magic -> {
                    pairs[(magic.charAt(0) << 8) | magic.charAt(1)] = true;
                    pairs[(magic.charAt(1) << 8) | magic.charAt(2)] = true;
                });
        return pairs;
    }
}
