package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.http.MediaTypeFactory;
import org.springframework.util.StringUtils;

/** The media type and charset of a site's file. */
final class MediaTypes {

    static final int SNIFFED_BYTES = 8 * 1024;

    /** Where Spring's table has no type, or not the one that IANA lists or browsers expect. */
    private static final Map<String, String> BY_EXTENSION = Map.ofEntries(
            entry("apng", "image/apng"),
            entry("cjs", "text/javascript"),
            entry("flac", "audio/flac"),
            entry("geojson", "application/geo+json"),
            entry("glb", "model/gltf-binary"),
            entry("gltf", "model/gltf+json"),
            entry("gz", "application/gzip"),
            entry("heic", "image/heic"),
            entry("jsonld", "application/ld+json"),
            entry("jxl", "image/jxl"),
            entry("m4s", "video/iso.segment"),
            entry("map", "application/json"),
            entry("md", "text/markdown"),
            entry("mpd", "application/dash+xml"),
            entry("opus", "audio/ogg"),
            entry("toml", "application/toml"),
            entry("ts", "video/mp2t"),
            entry("vtt", "text/vtt"),
            entry("webmanifest", "application/manifest+json"),
            entry("yaml", "application/yaml"),
            entry("yml", "application/yaml"),
            entry("zst", "application/zstd"));

    /** These have the charset of the page that loads them, unless they declare one. */
    private static final Set<String> INHERITING = Set.of("text/css", "text/javascript");

    private static final Pattern COMPRESSIBLE =
            Pattern.compile("text/.*|.*[/+](json|xml|yaml|toml|wasm)|font/[ot]tf|image/(bmp|x-icon)");
    private static final Pattern DECLARED = Pattern.compile("(?i)<meta\\s[^<>]*charset\\s*=\\s*[\"']?\\s*([\\w-]+)");

    private MediaTypes() {}

    static String of(String fileName) {
        return Optional.ofNullable(StringUtils.getFilenameExtension(fileName.toLowerCase(Locale.ROOT)))
                .map(BY_EXTENSION::get)
                .or(() -> MediaTypeFactory.getMediaType(fileName).map(Object::toString))
                .orElse("application/octet-stream");
    }

    static boolean isCompressible(String type) {
        return COMPRESSIBLE.matcher(type).matches();
    }

    /** A header overrides what a page declares, so UTF-8 is named only for text whose start is UTF-8 and declares nothing else. */
    static String withCharset(String type, ByteSource start) throws IOException {
        if (!type.startsWith("text/") || INHERITING.contains(type)) {
            return type;
        }
        byte[] bytes = start.read();
        Matcher declared = DECLARED.matcher(new String(bytes, ISO_8859_1));
        boolean declaresOther = type.equals("text/html")
                && declared.find()
                && !declared.group(1).equalsIgnoreCase("utf-8");
        boolean malformed = UTF_8.newDecoder()
                .decode(ByteBuffer.wrap(bytes), CharBuffer.allocate(bytes.length), bytes.length < SNIFFED_BYTES)
                .isError();
        return declaresOther || malformed ? type : type + "; charset=utf-8";
    }
}
