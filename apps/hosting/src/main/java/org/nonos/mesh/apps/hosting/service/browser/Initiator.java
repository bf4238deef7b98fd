package org.nonos.mesh.apps.hosting.service.browser;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.apps.hosting.service.site.NodePage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Tells requests that the user made from those that another site caused (W3C Fetch Metadata). It answers before a name is
 * resolved, so neither answer nor time shows which names the node knows.
 */
final class Initiator {

    private static final String FETCH_SITE = "Sec-Fetch-Site";
    private static final Set<String> OWN = Set.of("none", "same-origin");

    /** Before a path: the browser has been given the cookie. */
    private static final String CHECKED = "/.mesh-check";

    private static final String COOKIE = "mesh-typed=1";

    private Initiator() {}

    static boolean isBrowser(Exchange exchange) {
        return exchange.header(HttpHeaders.USER_AGENT).startsWith("Mozilla/")
                || !exchange.header(FETCH_SITE).isEmpty()
                || !exchange.header(HttpHeaders.ORIGIN).isEmpty();
    }

    /** Of a whole tab. */
    static boolean isNavigation(Exchange exchange) {
        return exchange.isGetOrHead()
                && (exchange.header(FETCH_SITE).isEmpty()
                        ? exchange.header(HttpHeaders.ACCEPT).contains("text/html")
                        : exchange.header("Sec-Fetch-Dest").equals("document"));
    }

    /** Whoever knows an alias may link to it, and no more. */
    static void admitToAlias(Exchange exchange) {
        String site = exchange.header(FETCH_SITE);
        // A service worker passes a navigation on without its destination.
        boolean link = isNavigation(exchange)
                || (exchange.isGetOrHead()
                        && exchange.header("Sec-Fetch-Mode").equals("navigate")
                        && exchange.header("Sec-Fetch-Dest").equals("empty"));
        if (!site.isEmpty() && !OWN.contains(site) && !link) {
            throw refusal();
        }
    }

    /** The path and query that the user wants; empty if the request has been answered. */
    static Optional<String> admitToName(Exchange exchange) throws IOException {
        if (!isBrowser(exchange)) {
            return Optional.of(exchange.target());
        }
        // A prefetch that a page asked for is sent as if it had no initiator.
        if (!exchange.isGetOrHead() || !exchange.header("Sec-Purpose").isEmpty()) {
            throw refusal();
        }
        String origin = exchange.originOf(exchange.host());
        boolean checked = exchange.target().startsWith(CHECKED + "/");
        String target = exchange.target().substring(checked ? CHECKED.length() : 0);
        if (isOwn(exchange, origin)) {
            return Optional.of(target);
        }
        if (!isNavigation(exchange)) {
            throw refusal();
        }
        if (checked || !exchange.header(FETCH_SITE).isEmpty()) {
            NodePage.sendQuestion(
                    exchange,
                    HttpStatus.FORBIDDEN,
                    "Open this site?",
                    "Another page has sent you to " + exchange.host()
                            + ". Your node has not looked that name up yet, so that no page can find out which names you know.",
                    "Open",
                    origin + target);
        } else {
            // Outside secure contexts there is no Fetch Metadata. This cookie comes back only if no other site began
            // the request.
            exchange.response()
                    .header(HttpHeaders.SET_COOKIE, COOKIE + "; Path=/; Max-Age=60; HttpOnly; SameSite=Strict");
            exchange.redirect(HttpStatus.FOUND, origin + CHECKED + target);
        }
        return Optional.empty();
    }

    /** A name's origin holds only the node's own pages. */
    private static boolean isOwn(Exchange exchange, String origin) {
        return exchange.header(FETCH_SITE).isEmpty()
                ? exchange.header(HttpHeaders.COOKIE).contains(COOKIE)
                        || exchange.header(HttpHeaders.REFERER).startsWith(origin + "/")
                : OWN.contains(exchange.header(FETCH_SITE));
    }

    private static CallFailure refusal() {
        return new CallFailure(
                CallFailure.Kind.FORBIDDEN,
                ErrorCodes.DENIED,
                "A site cannot be loaded from within another page; open it in a tab of its own.");
    }
}
