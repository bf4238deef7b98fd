package org.nonos.mesh.capsule.zip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Turns the names that tools write into paths. A path has slashes between its parts, and none of its parts is empty or a dot. */
public final class ZipNames {

    private static final int UTF8_NAME = 1 << 11;
    private static final int UNICODE_PATH_FIELD = 0x7075;

    /** The field's version and the CRC-32 of the other name come first. */
    private static final int UNICODE_PATH_AT = 5;

    private ZipNames() {}

    /** Returns the name without empty parts and dots. A slash at its end stays, except that the top folder's path is empty. */
    public static String path(String name) {
        String wrapped = "/" + name;
        if (!wrapped.contains("//") && !wrapped.contains("/./") && !wrapped.endsWith("/.")) {
            return name;
        }
        String path = Stream.of(name.split("/"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/"));
        return name.endsWith("/") && !path.isEmpty() ? path + "/" : path;
    }

    /** Decodes the name at the beginning of the buffer. Without the flag it is CP437 (appendix D), but Unix tools write UTF-8 there. */
    static String decode(ByteBuffer bytes, int length, int flags) {
        String name = new String(bytes.array(), bytes.arrayOffset(), length, UTF_8);
        return (flags & UTF8_NAME) == 0 && name.contains("\ufffd")
                ? new String(bytes.array(), bytes.arrayOffset(), length, Charset.forName("IBM437"))
                : name;
    }

    /**
     * Returns the name in Info-ZIP's Unicode path field (APPNOTE §4.6.9). The field counts only beside a name in a local code page, so
     * that it cannot give a readable name a second meaning.
     *
     * @param bytes has the name and the extra fields
     */
    static Optional<String> inUnicode(ByteBuffer bytes, int length, int flags) {
        if ((flags & UTF8_NAME) != 0
                || !new String(bytes.array(), bytes.arrayOffset(), length, UTF_8).contains("\ufffd")) {
            return Optional.empty();
        }
        CRC32 crc = new CRC32();
        crc.update(bytes.array(), bytes.arrayOffset(), length);
        return ExtraFields.find(bytes.position(length), UNICODE_PATH_FIELD)
                .filter(it ->
                        it.remaining() > UNICODE_PATH_AT && it.get(0) == 1 && it.getInt(1) == (int) crc.getValue())
                .map(it -> UTF_8.decode(it.position(UNICODE_PATH_AT)).toString());
    }

    /** Windows PowerShell separates folders with backslashes. As in Info-ZIP's unzip, they count only in a name that has no slash. */
    static String withSlashes(String windowsName) {
        return windowsName.contains("/") ? windowsName : windowsName.replace('\\', '/');
    }

    static boolean leadsOutside(String name) {
        return name.startsWith("/") || ("/" + name + "/").contains("/../");
    }

    /** Returns the paths that a typed one may mean, the best first. macOS writes decomposed accents, and people type composed ones. */
    static List<String> spellings(String typed) {
        String path = path(typed);
        return List.of(
                path, Normalizer.normalize(path, Normalizer.Form.NFD), Normalizer.normalize(path, Normalizer.Form.NFC));
    }
}
