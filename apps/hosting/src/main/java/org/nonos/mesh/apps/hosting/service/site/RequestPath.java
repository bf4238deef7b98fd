package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.web.util.UriUtils;

/**
 * A request's target, decoded and without dot segments (RFC 3986 §5.2.4).
 *
 * @param path as {@link Site} takes it
 * @param slash whether it ended in a slash
 * @param lastSegment is what followed the last slash, as it was sent
 * @param query with its question mark, or empty
 */
record RequestPath(String path, boolean slash, String lastSegment, String query) {

    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})|%00");

    /** Empty if it is malformed, or leaves the site. */
    static Optional<RequestPath> of(String target) {
        String raw = target.split("\\?", 2)[0];
        if (BAD_ESCAPE.matcher(raw).find()) {
            return Optional.empty();
        }
        // Some clients send UTF-8 unescaped, and Netty makes a character of each byte.
        String decoded = new String(UriUtils.decode(raw, ISO_8859_1).getBytes(ISO_8859_1), UTF_8);
        Deque<String> parts = new ArrayDeque<>();
        boolean slash = true;
        for (String part : decoded.split("/", -1)) {
            slash = Set.of("", ".", "..").contains(part);
            if (!slash) {
                parts.add(part);
            } else if (part.equals("..") && parts.pollLast() == null) {
                return Optional.empty();
            }
        }
        return Optional.of(new RequestPath(
                String.join("/", parts),
                slash,
                raw.substring(raw.lastIndexOf('/') + 1),
                target.substring(raw.length())));
    }

    String child(String name) {
        return path.isEmpty() ? name : path + "/" + name;
    }

    /** Returns a relative reference, because a proxy may serve the site below a path of its own. */
    String withSlash() {
        return "./" + UriUtils.encodePathSegment(UriUtils.decode(lastSegment, ISO_8859_1), ISO_8859_1) + "/" + query;
    }
}
