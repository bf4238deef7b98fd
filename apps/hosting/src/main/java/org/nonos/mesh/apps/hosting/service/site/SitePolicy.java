package org.nonos.mesh.apps.hosting.service.site;

import io.netty.handler.codec.http.HttpHeaders;

/** The response headers that confine a site in the browser; docs/spec/sites.md has the reasons. */
public final class SitePolicy {

    public static final String CONTENT_POLICY = "Content-Security-Policy";
    private static final String RESOURCE_POLICY = "Cross-Origin-Resource-Policy";

    /** A picture from the internet would give the visitor's address away. */
    private static final String OWN_SOURCES = "default-src 'self' data: blob: 'unsafe-inline' 'unsafe-eval'";

    /** WebRTC escapes both that policy and the browser's proxy. This blocks it, and leaves links and redirects as they are. */
    private static final String CONNECTION_ALLOWLIST =
            "(response-origin \"http://*:*/*\" \"https://*:*/*\");redirects=allow;webrtc=block";

    private SitePolicy() {}

    /** The default: the site loads only from its own origin, and no other origin loads from it. */
    static void isolate(Exchange exchange) {
        exchange.response()
                .header(CONTENT_POLICY, OWN_SOURCES + "; frame-ancestors 'self'")
                .header(RESOURCE_POLICY, "same-origin")
                .header("Connection-Allowlist", CONNECTION_ALLOWLIST)
                .header("X-Content-Type-Options", "nosniff")
                .header("X-DNS-Prefetch-Control", "off")
                .header("Referrer-Policy", "same-origin");
        if (exchange.host().endsWith(".localhost")) {
            // Outside a secure context, browsers ignore it with an error on the console.
            exchange.response().header("Cross-Origin-Opener-Policy", "same-origin");
        }
    }

    /** A visitor of an ordinary port is not anonymous, so the site may load from anywhere, as it could on any other web server. */
    static void ordinary(HttpHeaders headers) {
        headers.set("X-Content-Type-Options", "nosniff");
    }

    /** For capsules under {@code .mesh}, which are public: they may embed and fetch from each other. */
    public static void openToMesh(Exchange exchange) {
        exchange.response()
                .header(CONTENT_POLICY, OWN_SOURCES + " http://*.mesh:* ws://*.mesh:*")
                .header(RESOURCE_POLICY, "cross-origin")
                .header("Access-Control-Allow-Origin", "*");
    }
}
