package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.Objects;
import org.nonos.mesh.protocol.wire.Hashes;
import org.springframework.http.HttpCookie;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * Holds the two values that together stand for a token on the web page. A browser sends a host's cookies to all its ports, so every other
 * local web server sees the cookie. The key lies in the page's own storage, but it appears in the URLs of downloads and of the event
 * stream. Neither value is of any use alone, and neither reveals the token.
 */
record PageLogin(String cookie, String key) {

    /** This header carries the key. No other origin's page can send it, because a browser would ask first, and this node allows none. */
    static final String KEY_HEADER = "X-Mesh-Page";

    /** This parameter carries the key where the page cannot set a header. */
    static final String KEY_PARAMETER = "pageKey";

    static PageLogin of(String token) {
        byte[] secret = token.getBytes(UTF_8);
        return new PageLogin(
                Hashes.domain("page-cookie", secret).hex(),
                Hashes.domain("page-key", secret).hex());
    }

    /** Returns what a request shows. A missing value is empty. */
    static PageLogin in(ServerHttpRequest request) {
        HttpCookie cookie = request.getCookies().getFirst(cookieName(request));
        return new PageLogin(
                cookie == null ? "" : cookie.getValue(),
                Objects.requireNonNullElseGet(
                        request.getHeaders().getFirst(KEY_HEADER),
                        () -> Objects.requireNonNullElse(
                                request.getQueryParams().getFirst(KEY_PARAMETER), "")));
    }

    /** Each node of a machine has a name of its own, because their cookies would otherwise replace each other. */
    static String cookieName(ServerHttpRequest request) {
        InetSocketAddress local = request.getLocalAddress();
        return "mesh-admin-" + (local == null ? 0 : local.getPort());
    }

    /** Compares in constant time. */
    boolean matches(PageLogin shown) {
        return MessageDigest.isEqual(joined(), shown.joined());
    }

    private byte[] joined() {
        return (cookie + " " + key).getBytes(UTF_8);
    }

    @Override
    public String toString() {
        return "PageLogin[]";
    }
}
