package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.link.LinkEnd;

class LiftedBanTest {

    @Test
    void aLiftedBanIsNoLongerGivenAsTheReason() {
        try (TestNode server = new TestNode(1);
                TestNode peer = new TestNode(2)) {
            server.links.admission().bannedByOperator(Set.of(peer.id()));
            server.dial(peer);
            TestNode.await(
                    "the refusal", () -> server.links.lastFailure(peer.id()).isPresent());
            assertThat(server.links.lastFailure(peer.id())).contains(LinkEnd.BANNED);

            server.links.admission().bannedByOperator(Set.of());
            assertThat(server.links.lastFailure(peer.id())).isEmpty();
        }
    }
}
