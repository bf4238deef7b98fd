package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;

/** Readers pass by three nodes, one after the other; {@code -Dmesh.guests=30} sets their number. */
class GuestsIT {
    private static final int MEMBERS = 3;
    private static final int GUESTS = Integer.getInteger("mesh.guests", 2);
    private static final List<String> OF_GUEST =
            List.of("--mesh.discovery.capabilities=gossip,guest", "--mesh.gateway.beacon-enabled=false");

    @Test
    void theMeshIsAsItWasOnceTheyHaveLeft() throws IOException {
        try (TestMesh mesh = TestMesh.of(MEMBERS + GUESTS)
                .settings(number -> number > MEMBERS ? OF_GUEST : List.of())
                .stopped()) {
            List<TestNode> members = startMembers(mesh);
            TestNode owner = members.getFirst();
            String link = share(owner, "before");
            for (TestNode guest : mesh.nodes().subList(MEMBERS, MEMBERS + GUESTS)) {
                guest.start();
                guest.awaitReady();
                accept(guest, owner.client().send(PeerApi.invite()).uri());
                await("linked")
                        .atMost(TestMesh.LIMIT)
                        .until(() -> TestMesh.linkedPeers(guest).size() == MEMBERS);
                assertThat(guest.mesh("get", link, "-o", "-").done()).isEqualTo("before");
                guest.stop();
            }
            members.forEach(GuestsIT::awaitOnlyMembers);
            assertThat(members.getLast()
                            .mesh("get", share(owner, "after"), "-o", "-")
                            .done())
                    .isEqualTo("after");
            assertThat(TestMesh.fullStatus(owner.client()).anonymity())
                    .contains("reduced anonymity")
                    .doesNotContain("4 nodes");
        }
    }

    @Test
    void aGuestWithAPublicScopeDialsOnlyItsEntryAndStillReads() throws IOException {
        try (TestMesh mesh = TestMesh.of(MEMBERS + 1)
                .settings(number -> number > MEMBERS ? OF_GUEST : List.of())
                .stopped()) {
            List<TestNode> members = startMembers(mesh);
            String link = share(members.getLast(), "behind the entry");
            String invitation =
                    members.getFirst().client().send(PeerApi.invite()).uri();
            Endpoint entry = Invitation.parse(invitation)
                    .asOptional()
                    .orElseThrow()
                    .endpoints()
                    .getFirst();
            TestNode guest = mesh.node(MEMBERS + 1);
            guest.restart("--mesh.gateway.dial-scope=public", "--mesh.gateway.dial-exceptions=" + entry.text());
            accept(guest, invitation);
            await("it knows all members")
                    .atMost(TestMesh.LIMIT)
                    .until(() -> guest.client().list(PeerApi.list()).count() == MEMBERS);

            assertThat(guest.mesh("get", link, "-o", "-").done()).isEqualTo("behind the entry");
            assertThat(TestMesh.linkedPeers(guest)).hasSize(1);
        }
    }

    private static List<TestNode> startMembers(TestMesh mesh) throws IOException {
        List<TestNode> members = mesh.nodes().subList(0, MEMBERS);
        for (TestNode member : members) {
            member.start();
            member.awaitReady();
        }
        members.forEach(GuestsIT::awaitOnlyMembers);
        return members;
    }

    private static void accept(TestNode guest, String invitation) {
        await("discovery attached")
                .atMost(TestMesh.LIMIT)
                .ignoreExceptionsInstanceOf(CtlFailure.class)
                .untilAsserted(() -> guest.client().send(PeerApi.accept(invitation)));
    }

    private static String share(TestNode owner, String text) {
        return owner.meshWithInput(text.getBytes(UTF_8), "share", "-", "--copies", "0")
                .done();
    }

    private static void awaitOnlyMembers(TestNode node) {
        await("it lists the two others, linked")
                .atMost(TestMesh.LIMIT)
                .until(() -> TestMesh.linkedPeers(node).size() == MEMBERS - 1
                        && node.client().list(PeerApi.list()).count() == MEMBERS - 1);
    }
}
