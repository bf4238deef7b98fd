package org.nonos.mesh.apps.hosting.service.site;

import io.netty.handler.codec.DateFormatter;
import io.netty.util.AsciiString;
import java.time.Instant;
import java.util.Date;

/** Supplies the value of the header {@code Date}, and formats it only once a second. */
final class HttpDate {

    private record Formatted(long second, AsciiString text) {}

    private static volatile Formatted last = new Formatted(-1, AsciiString.EMPTY_STRING);

    private HttpDate() {}

    static AsciiString now() {
        Instant now = Instant.now();
        Formatted known = last;
        if (known.second() != now.getEpochSecond()) {
            known = new Formatted(now.getEpochSecond(), AsciiString.cached(DateFormatter.format(Date.from(now))));
            last = known;
        }
        return known.text();
    }
}
