package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Decoded;

/** The rules for paths in links and indexes. */
final class ZonePaths {

    static final int MAX_BYTES = 4_095;
    static final String RULE = "a path must be relative and have at most " + MAX_BYTES
            + " bytes of UTF-8, with no backslash or NUL and no part that is empty, . or ..";

    private ZonePaths() {}

    static boolean isValid(String path) {
        byte[] bytes = path.getBytes(UTF_8);
        String enclosed = "/" + path + "/";
        return bytes.length <= MAX_BYTES
                && new String(bytes, UTF_8).equals(path)
                && path.indexOf('\\') < 0
                && path.indexOf('\0') < 0
                && !enclosed.contains("//")
                && !enclosed.contains("/./")
                && !enclosed.contains("/../");
    }

    static Decoded<String> decode(byte[] bytes) {
        String path = new String(bytes, UTF_8);
        return Arrays.equals(path.getBytes(UTF_8), bytes) && isValid(path)
                ? Decoded.ok(path)
                : Decoded.refused("bad-path", RULE);
    }

    /** Unlike {@link ByteReader#text} this accepts control characters, which real file names contain. */
    static String read(ByteReader in) {
        Optional<String> path = decode(in.var(MAX_BYTES)).asOptional();
        if (path.isEmpty()) {
            in.fail("bad-path", RULE);
        }
        return path.orElse("");
    }

    /** By code point with the slash lowest, so that a folder is followed at once by all that it contains. */
    static int compare(String a, String b) {
        for (int i = 0; i < Math.min(a.length(), b.length()); i++) {
            if (a.charAt(i) != b.charAt(i)) {
                return Integer.compare(rank(a.codePointAt(i)), rank(b.codePointAt(i)));
            }
        }
        return Integer.compare(a.length(), b.length());
    }

    private static int rank(int codePoint) {
        return codePoint == '/' ? 0 : codePoint;
    }

    /** If this holds for all neighbours in an index, no path is repeated and every parent is a listed folder. */
    static boolean mayFollow(@Nullable ZoneEntry previous, String path) {
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        if (previous == null) {
            return parent.isEmpty();
        }
        String open = previous.kind() == ZoneEntry.Kind.FOLDER ? previous.path() + "/" : previous.path();
        return compare(previous.path(), path) < 0 && open.startsWith(parent);
    }
}
