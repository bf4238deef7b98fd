package org.nonos.mesh.apps.hosting.service.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.service.zone.FollowedLabels;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneLink;

/** Every way to a label that the node follows leads to the version that the follow has accepted. */
class FollowedLabelsTest extends WithWebServer {
    private static final String ACCEPTED = "a".repeat(64);
    private static final String REFUSED = "b".repeat(64);
    private static final String LATER = "c".repeat(64);

    private VirtualNode publisher;
    private ZoneLink shop;

    @BeforeEach
    void publishAVersionThatAFollowWouldRefuse() {
        publisher = mesh.add();
        publisher.setLabel("shop", "stable", REFUSED);
        shop = ZoneLink.to(publisher.owned("shop").address());
        node.roles.addName(new Petname("shop"), shop, false);
    }

    private void follow(Optional<String> accepted) {
        follows.put(
                Map.entry(shop.address().id().hash(), new Label("stable")),
                new FollowedLabels.Followed(
                        "stable.shop",
                        accepted.flatMap(it -> Bytes32.parseHex(it).asOptional()),
                        Optional.of("The capsule has no proof.")));
    }

    /** Requests the page as a browser does after the user has typed its address. */
    private Answer browse(String host, String path) throws IOException {
        Answer answer = ask(host, "GET " + path, BROWSER, "Sec-Fetch-Site: none", "Sec-Fetch-Dest: document");
        if (answer.header("Location").isEmpty()) {
            return answer;
        }
        assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
        URI next = URI.create(answer.header("Location"));
        return browse(next.getHost(), next.getPath());
    }

    @Test
    void everyNameOfTheLabelShowsTheAcceptedVersion() throws IOException {
        node.roles.addName(new Petname("other"), shop, false);
        publisher.setLabel("index", "shop", shop.secretText());
        node.roles.addName(
                new Petname("index"), ZoneLink.to(publisher.owned("index").address()), false);
        follow(Optional.of(ACCEPTED));

        for (String name : List.of(
                "stable.shop", "stable.other", "stable." + shop.address().secretText(), "stable.shop.index")) {
            assertThat(browse(name + ".localhost", "/f").body()).isEqualTo(ACCEPTED);
            assertThat(browse(name + ".mesh", "/f").body()).isEqualTo(ACCEPTED);
            assertThat(ask(name + ".mesh", "GET /f").body()).isEqualTo(ACCEPTED);
            assertThat(browse(aliasOf(name), "/f").body()).isEqualTo(ACCEPTED);
            assertThat(browse(aliasOf("blog"), "/.mesh/" + name + "/f").body()).isEqualTo(ACCEPTED);
        }
    }

    @Test
    void aLabelThatIsNotFollowedIsReadFromItsZone() throws IOException {
        publisher.setLabel("shop", "canary", LATER);
        follow(Optional.of(ACCEPTED));

        assertThat(browse("canary.shop.localhost", "/f").body()).isEqualTo(LATER);
    }

    @Test
    void theAcceptedVersionIsShownAfterTheZoneHasExpired() throws IOException {
        follow(Optional.of(ACCEPTED));
        publisher.online = false;
        mesh.advance(100 * Intervals.DAY);

        assertThat(browse("stable.shop.localhost", "/f").body()).isEqualTo(ACCEPTED);
    }

    @Test
    void withoutAnAcceptedVersionThePageSaysWhy() throws IOException {
        String bookmark = aliasOf("stable.shop");
        follow(Optional.empty());

        for (String host : List.of("stable.shop.localhost", "stable.shop.mesh", bookmark)) {
            Answer answer = browse(host, "/f");
            assertThat(answer.status()).isEqualTo(409);
            assertThat(answer.body()).contains("The capsule has no proof.").doesNotContain(REFUSED, "shop");
        }
        assertThatThrownBy(() -> aliasOf("stable.shop")).hasMessageContaining("The capsule has no proof.");
    }

    @Test
    void thePublisherCannotLeadPastTheFollowWithAServiceOrADelegation() throws IOException {
        follow(Optional.of(ACCEPTED));
        publisher.setLabel("shop", "stable", ServiceAddress.of(Bytes32.ZERO).text());
        assertThat(server.addressOf("stable.shop.mesh", () -> true)).isEmpty();

        publisher.setLabel("side", "www", REFUSED);
        publisher.setLabel("shop", "stable", "side");
        assertThat(browse("stable.shop.localhost", "/f").body()).isEqualTo(ACCEPTED);
        assertThat(browse("www.stable.shop.localhost", "/f").status()).isEqualTo(400);
    }

    @Test
    void anOpenTabSwitchesWithTheFollow() throws IOException {
        follow(Optional.of(ACCEPTED));
        String tab = aliasOf("stable.shop");
        String cached = "If-None-Match: " + ask(tab, "GET /f").header("ETag");
        assertThat(ask(tab, "GET /f", cached).status()).isEqualTo(304);

        follow(Optional.of(LATER));

        assertThat(ask(tab, "GET /f", cached).body()).isEqualTo(LATER);
    }

    @Test
    void aVersionThatWasNotAcceptedNeverRunsInTheOriginOfTheFollow() throws IOException {
        String before = aliasOf("stable.shop");
        follow(Optional.of(ACCEPTED));
        String during = aliasOf("stable.shop");
        assertThat(during).isNotEqualTo(before);
        assertThat(ask(before, "GET /f").header("Location")).isEqualTo("http://" + during + "/f");

        follows.clear();

        assertThat(ask(during, "GET /f").header("Location")).isEqualTo("http://" + before + "/f");
    }

    @Test
    void aBookmarkOfALabelThatIsNotFollowedGetsTheNextVersionOnAReload() throws IOException {
        String bookmark = aliasOf("stable.shop");
        publisher.setLabel("shop", "stable", LATER);

        assertThat(ask(bookmark, "GET /f").body()).isEqualTo(REFUSED);
        assertThat(ask(bookmark, "GET /f", "Cache-Control: no-cache").body()).isEqualTo(LATER);
    }

    @Test
    void aDeniedZoneIsNotShownThroughItsFollow() throws IOException {
        follow(Optional.of(ACCEPTED));
        node.roles.deny(List.of(shop.address().id().hash()));

        assertThat(browse("stable.shop.localhost", "/f").status()).isEqualTo(403);
    }
}
