package org.nonos.mesh.zone;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a mirror serves browsers. A peer supplies it and people paste it into shells, so it has no character that they treat specially
 * but the brackets of an IPv6 address.
 *
 * @param url such as {@code https://files.example.org/}; it ends in a slash
 */
public record WebAddress(String url) {
    public static final int MAX_CHARS = 200;

    private static final String FORM =
            "https://(?:[a-z0-9](?:[a-z0-9.-]{0,190}[a-z0-9])?(?<!\\.mesh)|\\[[0-9a-f:]{2,39}])(?::[1-9]\\d{0,4})?/(?:[\\w-]{1,64}/){0,8}";

    /** All before the address in a link for browsers. Chat programs may escape the colon. */
    static final Pattern LINK_START = Pattern.compile("(?i)" + FORM + "#mesh(?::|%3A)");

    public WebAddress {
        if (!isValid(url)) {
            throw new IllegalArgumentException("not an https address that ends in a slash");
        }
    }

    /** The final slash is optional. */
    public static Optional<WebAddress> of(String text) {
        return Optional.of(text.endsWith("/") ? text : text + "/")
                .filter(WebAddress::isValid)
                .map(WebAddress::new);
    }

    private static boolean isValid(String url) {
        return url.length() <= MAX_CHARS && url.matches(FORM);
    }

    /** The link for browsers, which send no fragment to the server. {@link ZoneLink#parse} reads it too. */
    public String secretText(ZoneLink link) {
        return url + "#" + LinkSyntax.formatForBrowsers(link);
    }
}
