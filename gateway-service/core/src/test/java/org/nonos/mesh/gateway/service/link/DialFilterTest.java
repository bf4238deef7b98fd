package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.service.link.TestNode.await;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.link.Carrier;

/** Every address here leads to the listener of a node of this test, which a guest without the filter would reach. */
class DialFilterTest {

    private final TestNode target = new TestNode(2);
    private final int port = target.links.port();
    private final TestNode guest =
            new TestNode(1, new DialFilter(DialScope.PUBLIC, List.of(new Endpoint("localhost", port))));

    @AfterEach
    void close() {
        guest.close();
        target.close();
    }

    @Test
    void noSpellingOfAnAddressOutsideTheScopeIsDialled() {
        guest.links.dial(target.id(), List.of(target.endpoint(), "[::ffff:127.0.0.1]:" + port));
        awaitRefusal(guest);
    }

    @Test
    void aNameIsJudgedByItsAddressesUnlessItIsAnException() {
        List<String> name = List.of("localhost:" + port);
        try (TestNode strict = new TestNode(3, new DialFilter(DialScope.PRIVATE, List.of()))) {
            strict.links.dial(target.id(), name, name);
            awaitRefusal(strict);
        }
        guest.links.dial(target.id(), name, name);
        await("the link", () -> guest.linkedTo(target));
    }

    @Test
    void neitherAnAddressCheckNorAPunchLeavesTheScope() {
        assertThat(guest.links.checkAddress(target.id(), target.endpoint()).join())
                .isFalse();
        guest.links.punch(target.id(), target.endpoint(), Optional.empty(), 60_000, 100);
        assertThat(guest.links.isDialling(target.id())).isFalse();
    }

    @Test
    void aBridgeOutsideTheScopeIsNotDialled() {
        InetSocketAddress proxy = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        guest.links.useDetours((_, _) -> Optional.of(new Detour(Carrier.OBFS4, proxy, "127.0.0.1", port, "a", "b")));
        guest.links.dial(target.id(), List.of());
        awaitRefusal(guest);
    }

    private void awaitRefusal(TestNode node) {
        await("the end of the dial", () -> !node.log.isEmpty());
        assertThat(node.log).containsExactly("failed " + target.id() + " no-usable-endpoint");
    }
}
