package org.nonos.mesh.apps.hosting.service.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitiatorTest extends WithWebServer {
    private static final String PAGE = "Accept: text/html";

    @ParameterizedTest
    @CsvSource({
        "GET, none, navigate, document, 307, 200",
        "GET, same-origin, cors, empty, 307, 200",
        "GET, cross-site, navigate, document, 403, 200",
        "GET, cross-site, navigate, empty, 403, 200",
        "GET, cross-site, navigate, iframe, 403, 403",
        "GET, same-site, no-cors, image, 403, 403",
        "POST, cross-site, navigate, document, 403, 403"
    })
    void anotherSiteMayOnlyLinkToAnAlias(
            String method, String site, String mode, String destination, int atName, int atAlias) throws IOException {
        String[] headers = {"Sec-Fetch-Site: " + site, "Sec-Fetch-Mode: " + mode, "Sec-Fetch-Dest: " + destination};
        assertThat(ask("blog.localhost", method + " /f", headers).status()).isEqualTo(atName);
        assertThat(ask(aliasOf("blog"), method + " /f", headers).status()).isEqualTo(atAlias);
    }

    @Test
    void anotherSiteCannotTellAKnownNameFromAnUnknownOne() throws IOException {
        String[] link = {"Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: document", PAGE};
        assertThat(ask("blog.localhost", "GET /", link).text().replace("blog", "shop"))
                .contains("Open this site?")
                .isEqualTo(ask("shop.localhost", "GET /", link).text());
        assertThat(ask("shop.localhost", "GET /", "Sec-Fetch-Site: none").status())
                .isEqualTo(404);
    }

    @Test
    void aPrefetchIsNotTheUsersRequest() throws IOException {
        assertThat(ask("blog.localhost", "GET /", "Sec-Fetch-Site: none", "Sec-Purpose: prefetch")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void withoutFetchMetadataAStrictCookieDecides() throws IOException {
        Answer first = ask("blog.mesh", "GET /f", BROWSER, PAGE);
        assertThat(first.header("Set-Cookie")).contains("SameSite=Strict");
        String again = "GET " + URI.create(first.header("Location")).getPath();
        String cookie = "Cookie: " + first.header("Set-Cookie").split(";")[0];
        assertThat(ask("blog.mesh", again, BROWSER, PAGE, cookie).header("Location"))
                .matches("http://[0-9a-f]{34}.mesh/f");
        assertThat(ask("blog.mesh", again, BROWSER, PAGE, "Referer: http://blog.mesh.example/")
                        .body())
                .contains("Open this site?");
    }
}
