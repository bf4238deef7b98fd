package org.nonos.mesh.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** The input files or the output files of a run. docs/spec/runs.md has the encoding. */
public final class RunFiles {
    /** Of the encoding. */
    public static final int MAX_BYTES = 16 << 20;

    public static final int MAX_ENTRIES = 10_000;
    public static final int MAX_PATH_BYTES = 1_024;
    public static final RunFiles NONE = new RunFiles(new TreeMap<>());

    private final NavigableMap<String, byte[]> entries;

    private RunFiles(NavigableMap<String, byte[]> entries) {
        this.entries = Collections.unmodifiableNavigableMap(entries);
    }

    /** @param entries by relative path; a folder's path ends in a slash, and is needed only if the folder is empty */
    public static Decoded<RunFiles> of(Map<String, byte[]> entries) {
        RunFiles files = new RunFiles(new TreeMap<>(entries));
        Optional<String> defect = files.defect();
        return defect.isPresent() ? Decoded.refused("bad-files", defect.get()) : new Decoded.Ok<>(files);
    }

    private Optional<String> defect() {
        if (entries.size() > MAX_ENTRIES) {
            return Optional.of("there are more than " + MAX_ENTRIES + " files and folders");
        }
        if (encodedBytes() > MAX_BYTES) {
            return Optional.of("the files have more than 16 MiB");
        }
        return entries.entrySet().stream()
                .flatMap(entry -> defect(entry.getKey(), entry.getValue()).stream())
                .findFirst();
    }

    private Optional<String> defect(String path, byte[] content) {
        if (path.getBytes(UTF_8).length > MAX_PATH_BYTES) {
            return Optional.of("a path has more than " + MAX_PATH_BYTES + " bytes");
        }
        boolean folder = path.endsWith("/");
        String enclosed = "/" + path + (folder ? "" : "/");
        if (Stream.of("//", "/./", "/../", "\\").anyMatch(enclosed::contains)
                || path.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("a path has a backslash, a control character, or a part that is empty, . or ..");
        }
        String next = entries.ceilingKey(path + "/");
        boolean both = folder ? content.length > 0 : next != null && next.startsWith(path + "/");
        return both ? Optional.of(path + " is both a file and a folder") : Optional.empty();
    }

    /** Sorted by path. The arrays are shared and must not be changed. */
    public NavigableMap<String, byte[]> entries() {
        return entries;
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The length of {@link #encode}. */
    public long encodedBytes() {
        return Short.BYTES
                + entries.entrySet().stream()
                        .mapToLong(entry -> (long) Short.BYTES
                                + entry.getKey().getBytes(UTF_8).length
                                + Integer.BYTES
                                + entry.getValue().length)
                        .sum();
    }

    /** SHA-256 of the encoding, or zeros if there are no entries. */
    public Bytes32 hash() {
        return isEmpty() ? Bytes32.ZERO : Hashes.sha256(encode());
    }

    /** The only encoding of these entries. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter((int) encodedBytes());
        write(out);
        return out.toArray();
    }

    void write(ByteWriter out) {
        out.u16(entries.size());
        entries.forEach((path, content) -> out.text(path).u32(content.length).bytes(content));
    }

    /** @param bytes from anyone */
    public static Decoded<RunFiles> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        RunFiles files = read(in);
        return in.finish(() -> files);
    }

    static RunFiles read(ByteReader in) {
        NavigableMap<String, byte[]> entries = new TreeMap<>();
        for (int left = in.u16(); left > 0 && !in.failed(); left--) {
            String path = in.text(MAX_PATH_BYTES);
            if (entries.ceilingKey(path) != null) {
                in.fail("bad-files", "the paths are not in order");
            }
            entries.put(path, in.bytes(Invocation.atMost(in, Math.min(MAX_BYTES, in.remaining()))));
        }
        RunFiles files = new RunFiles(entries);
        files.defect().ifPresent(defect -> in.fail("bad-files", defect));
        return files;
    }
}
