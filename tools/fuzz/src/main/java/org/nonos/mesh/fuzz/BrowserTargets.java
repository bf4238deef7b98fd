package org.nonos.mesh.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.ByteSource;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Decoded;

/** What the server for sites reads of requests and pages. */
final class BrowserTargets {
    /** Spring refuses with exceptions, and Jazzer's hooks allocate for each comparison of a path's segment. */
    private static final Bound BOUND = new Bound(60 * 1_024, 2_048);

    private BrowserTargets() {}

    static List<Target<?>> all() {
        HiddenParser path = HiddenParser.of("apps.hosting.service.site.RequestPath", "of", String.class);
        HiddenParser range =
                HiddenParser.of("apps.hosting.service.site.FileRange", "requested", String.class, long.class);
        HiddenParser charset =
                HiddenParser.of("apps.hosting.service.site.MediaTypes", "withCharset", String.class, ByteSource.class);
        HiddenParser start = HiddenParser.of("gateway.service.socks.FirstBytes", "of", String.class, boolean.class);
        return List.of(
                target("site-path", "RequestPath.of", "/a/../caf%C3%A9/?b=1", text -> path.parse(text)),
                target("site-range", "FileRange.requested", "bytes=0-9,-5,990-", text -> range.parse(text, 1_000L)),
                target(
                        "site-charset",
                        "MediaTypes.withCharset",
                        "<meta charset='latin1'>",
                        text -> charset.parse("text/html", ByteSource.wrap(text.getBytes(ISO_8859_1)))),
                target(
                        "site-first-bytes",
                        "FirstBytes.of",
                        "GET / HTTP/1.1\r\nOrigin: a\r\n\r\n",
                        text -> start.parse(text, false)));
    }

    private static Target<Object> target(
            String name, String covers, String seed, Function<String, Decoded<Object>> parser) {
        return Target.of(name, 1_024, bytes -> parser.apply(new String(bytes, ISO_8859_1)), covers)
                .within(BOUND)
                .seededWith(Samples.text(seed));
    }
}
