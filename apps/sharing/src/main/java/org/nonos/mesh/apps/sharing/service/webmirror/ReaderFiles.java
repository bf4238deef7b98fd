package org.nonos.mesh.apps.sharing.service.webmirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.OperatorError;
import tools.jackson.databind.json.JsonMapper;

/**
 * What is the same for every visitor: the files that {@code reader/build} has made, and the operator's contact.
 *
 * @param policy the page's content security policy
 */
record ReaderFiles(String policy, Map<String, Asset> byPath) {
    static final String PAGE = "/";
    static final String WORKER = "/worker.js";
    static final String ABOUT = "/v1/about";

    /** The best first. */
    static final List<String> ENCODINGS = List.of("br", "gzip");

    /** @param encoded by content encoding */
    record Asset(String type, byte[] plain, Map<String, byte[]> encoded) {}

    /** @param instance random, so that this node recognizes itself behind the proxy */
    static ReaderFiles load(String contact, long instance) {
        byte[] about = JsonMapper.shared()
                .writeValueAsBytes(Map.of("contact", contact, "instance", Long.toHexString(instance)));
        return new ReaderFiles(
                new String(read("policy.txt"), UTF_8),
                Map.of(
                        PAGE,
                        bundled("index.html", "text/html"),
                        WORKER,
                        bundled("worker.js", "text/javascript"),
                        "/licenses.txt",
                        bundled("licenses.txt", "text/plain"),
                        ABOUT,
                        new Asset("application/json", about, Map.of())));
    }

    private static Asset bundled(String name, String type) {
        return new Asset(
                type + "; charset=utf-8",
                read(name),
                ENCODINGS.stream().collect(Collectors.toMap(it -> it, it -> read(name + "." + it))));
    }

    private static byte[] read(String name) {
        try (InputStream in = ReaderFiles.class.getResourceAsStream("/reader/" + name)) {
            if (in == null) {
                throw new OperatorError(
                        "no-web-reader",
                        "mesh.gateway.web.url is set, but this node was built without the page for browsers; install Node.js 18 and npm, then run ./mesh build.");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
