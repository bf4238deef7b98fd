package org.nonos.mesh.apps.hosting.service.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;

class SiteRouterTest extends WithWebServer {
    @Test
    void onlyAProgramBehindTheProxyGetsContentUnderAName() throws IOException {
        assertThat(ask("blog.mesh", "GET /f").body()).isEqualTo("first");
        assertThat(ask("blog.localhost", "GET /f?q").header("Location"))
                .isEqualTo("http://" + aliasOf("blog") + "/f?q");
    }

    @Test
    void anotherAccountGetsNothingByNameOrIdAndCannotTellWhichNamesExist() throws IOException {
        String id = "0".repeat(64);
        List<String> names = List.of("blog", "unknown", "stable.blog", "_".repeat(60) + "blog", id, id + ".capsule");
        for (String name : names) {
            for (String host : List.of(name + ".mesh", name + ".localhost")) {
                assertThat(ask(server.connectToWeb(() -> false), host, "GET /f").status())
                        .as(host)
                        .isEqualTo(403);
                assertThat(ask(new Socket("127.0.0.1", server.webPort()), host, "GET /f")
                                .status())
                        .as(host + " past the SOCKS port")
                        .isEqualTo(403);
            }
        }
    }

    @Test
    void anotherAccountResolvesNoServiceByNameUnlessTheOperatorAllowsIt() {
        String address = new IdentityKey(new byte[32]).nodeId().onionAddress().text();
        node.setLabel("blog", "git", address);

        assertThat(server.addressOf("git.blog.mesh", () -> true)).contains(address);
        assertThat(server.addressOf("git.blog.mesh", () -> false)).isEmpty();
        assertThat(new Callers(true).mayUse("git.blog", () -> false)).isTrue();
    }

    @Test
    void anotherAccountCanUseAnAliasOrALink() throws IOException {
        String link = mesh.add().share("news", "today".getBytes(UTF_8));
        String address = link.replaceAll("^mesh:|[+/?].*", "");

        assertThat(ask(server.connectToWeb(() -> false), aliasOf("blog"), "GET /f")
                        .body())
                .isEqualTo("first");
        assertThat(ask(server.connectToWeb(() -> false), address + ".mesh", "GET /f")
                        .body())
                .isEqualTo("today");
    }

    @Test
    void hostsThatDnsHasPointedHereGetNothing() throws IOException {
        for (String host : List.of("blog.example", "blog.mesh:" + SOCKS_PORT, "blog.mesh:" + server.webPort())) {
            assertThat(ask(host, "GET /f").status()).as(host).isEqualTo(421);
        }
    }

    @Test
    void aLinkToAnotherSiteLeavesThisOrigin() throws IOException {
        assertThat(ask(aliasOf("blog"), "GET /.mesh/shop.mesh/a?b").header("Location"))
                .isEqualTo("http://shop.localhost/a?b");
    }

    @Test
    void anOwnUpdateShowsAtOnceAndAnothersAfterAReload() throws IOException {
        VirtualNode friend = mesh.add();
        String own = aliasOf("blog");
        String other = aliasOf(friend.share("news", "old".getBytes(UTF_8)));
        assertThat(ask(other, "GET /f").body()).isEqualTo("old");
        node.share("blog", "second".getBytes(UTF_8));
        friend.share("news", "new".getBytes(UTF_8));
        assertThat(ask(own, "GET /f").body()).isEqualTo("second");
        assertThat(ask(other, "GET /f", BROWSER, "Cache-Control: no-cache").body())
                .as("a page's file")
                .isEqualTo("old");
        assertThat(ask(other, "GET /f", BROWSER, "Cache-Control: no-cache", "Accept: text/html")
                        .body())
                .isEqualTo("new");
    }

    @Test
    void anExpiredSiteIsShownOnlyAfterAWarning() throws IOException {
        String alias = aliasOf(mesh.add().share("", "old".getBytes(UTF_8)));
        ask(alias, "GET /f");
        mesh.advance(8 * Intervals.DAY);
        assertThat(ask(alias, "GET /f").status()).isEqualTo(410);
        assertThat(ask(alias, "GET /.mesh-stale/f").header("Location")).isEqualTo("http://" + alias + "/f");
        assertThat(ask(alias, "GET /f").body()).isEqualTo("old");
    }

    @Test
    void capsulesAndNodesAreRecognisedAsPeopleTypeThem() {
        String half = "0".repeat(32);
        assertThat(names.locate("HTTP://www." + half + "." + half + ".capsule.mesh/a b"))
                .isEqualTo(new SiteNames.Located(new SiteTarget.Capsule(Bytes32.ZERO), "/a%20b"));
        String address = new IdentityKey(new byte[32]).nodeId().onionAddress().text();
        assertThat(names.locate(address + ":8080").target()).isEqualTo(new SiteTarget.Service(address, 8080));
        assertThatThrownBy(() -> names.locate("blog:65536")).hasMessageContaining("A port must be");
        assertThatThrownBy(() -> names.locate("abc.capsule.mesh")).hasMessageContaining("64 hexadecimal");
    }
}
