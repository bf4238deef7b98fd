package org.nonos.mesh.gateway.service.socks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.gateway.service.stream.LocalConnection;

/** What a program's first bytes show it to be. They stay unread. */
enum FirstBytes {
    /** HTTP that a web page may have caused. */
    BROWSER,
    /** HTTP from curl, git and the like. */
    HTTP,
    TLS,
    /** It ended without a byte, as a connection does that a browser opened ahead. */
    NONE,
    OTHER;

    private static final int MAX_HEAD_BYTES = 32 * 1024;
    private static final int TLS_HANDSHAKE = 22;

    /** A script may choose any token as the method, but the browser then asks with OPTIONS first. */
    private static final List<String> REQUESTS =
            List.of("GET /", "HEAD /", "POST /", "PUT /", "PATCH /", "DELETE /", "OPTIONS /");

    private static final Pattern BROWSER_HEADER =
            Pattern.compile("(?i)\n(origin:|sec-fetch-site:|user-agent: *mozilla/)");
    private static final Pattern END_OF_HEAD = Pattern.compile("\n\r?\n");

    static FirstBytes of(LocalConnection connection, long deadlineNanos) throws IOException {
        for (int seen = 0; ; ) {
            byte[] bytes = connection.peek(seen + 1, MAX_HEAD_BYTES, deadlineNanos);
            Optional<FirstBytes> kind =
                    of(new String(bytes, ISO_8859_1), bytes.length == seen || bytes.length == MAX_HEAD_BYTES);
            if (kind.isPresent()) {
                return kind.get();
            }
            seen = bytes.length;
        }
    }

    /** Empty while more bytes are needed. */
    static Optional<FirstBytes> of(String start, boolean last) {
        if (start.isEmpty()) {
            return Optional.of(NONE);
        }
        if (REQUESTS.stream().noneMatch(start::startsWith)) {
            return REQUESTS.stream().anyMatch(it -> it.startsWith(start)) && !last
                    ? Optional.empty()
                    : Optional.of(start.indexOf(TLS_HANDSHAKE) == 0 ? TLS : OTHER);
        }
        Matcher end = END_OF_HEAD.matcher(start);
        if (!end.find()) {
            // A page could push the telling headers out of sight with a long path.
            return last ? Optional.of(BROWSER) : Optional.empty();
        }
        return Optional.of(BROWSER_HEADER.matcher(start).region(0, end.start()).find() ? BROWSER : HTTP);
    }

    boolean isHttp() {
        return this == BROWSER || this == HTTP;
    }
}
