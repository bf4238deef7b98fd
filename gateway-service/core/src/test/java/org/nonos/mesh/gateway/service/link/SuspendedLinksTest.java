package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.link.LinkEnd;

class SuspendedLinksTest {

    @Test
    void aSuspendedNodeSaysGoodbyeAndLinksAgainOnlyAfterwards() {
        try (TestNode server = new TestNode(1);
                TestNode peer = new TestNode(2)) {
            peer.dial(server);
            TestNode.await("the link", () -> server.linkedTo(peer) && peer.linkedTo(server));

            server.links.suspend(true);
            TestNode.await(
                    "the goodbye",
                    () -> peer.log.contains("down " + server.id() + " peer-said-goodbye") && !server.linkedTo(peer));
            server.dial(peer);
            assertThat(server.links.lastFailure(peer.id())).contains(LinkEnd.TRAFFIC_LIMIT);
            peer.dial(server);
            TestNode.await("the refusal", () -> server.refusals.containsKey("traffic-limit"));

            server.links.suspend(false);
            server.dial(peer);
            TestNode.await("the new link", () -> peer.linkedTo(server));
        }
    }
}
