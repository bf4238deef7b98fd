package org.nonos.mesh.apps.hosting.service.site;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads which compression a visitor accepts (RFC 9110 §12.5.3). */
final class AcceptEncoding {

    private static final Pattern GZIP = entry("(?:x-)?gzip");
    private static final Pattern IDENTITY = entry("identity");
    private static final Pattern ANY = entry("\\*");

    private AcceptEncoding() {}

    /** The group of the pattern is the entry's weight, if it has a valid one. */
    private static Pattern entry(String coding) {
        return Pattern.compile("(?i)(?:^|,)\\s*+" + coding + "\\s*+(?:;\\s*+q=([01](?:\\.\\d*+)?)\\s*+(?:,|$)|[;,]|$)");
    }

    /** Returns whether the visitor accepts gzip, and does not prefer the plain file to it. */
    static boolean allowsGzip(HttpHeaders request) {
        if (!request.contains(HttpHeaderNames.ACCEPT_ENCODING)) {
            return false;
        }
        String entries = String.join(",", request.getAll(HttpHeaderNames.ACCEPT_ENCODING));
        double gzip = weight(GZIP, entries).or(() -> weight(ANY, entries)).orElse(0.0);
        return gzip > 0 && gzip >= weight(IDENTITY, entries).orElse(0.0);
    }

    private static Optional<Double> weight(Pattern coding, String entries) {
        Matcher entry = coding.matcher(entries);
        return entry.find()
                ? Optional.of(entry.group(1) == null ? 1.0 : Double.parseDouble(entry.group(1)))
                : Optional.empty();
    }
}
