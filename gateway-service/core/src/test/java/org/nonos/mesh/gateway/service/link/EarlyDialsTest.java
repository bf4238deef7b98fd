package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.gateway.realm.TestKeys;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;

/** The forwarding plane becomes a listener just before the links start, and can use only the links that it has heard of. */
class EarlyDialsTest {

    @Test
    void dialsWaitForTheStartSoThatEveryListenerHearsOfTheirLinks() {
        LinkFanout fanout = new LinkFanout();
        LinkSettings settings = new LinkSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), List.of(), true, true, false, 0);
        try (TestNode member = new TestNode(1);
                TestNode contact = new TestNode(2);
                Links links = new Links(
                        settings,
                        GatewayLimits.defaults(),
                        TestKeys.gate(new Realm("test")),
                        TestIdentities.of(3),
                        new SecureRandom(),
                        System::currentTimeMillis,
                        _ -> {},
                        fanout)) {
            links.redial(member.id(), List.of(member.endpoint()));
            links.dial(contact.id(), List.of(contact.endpoint()));
            assertThat(List.of(member, contact))
                    .noneMatch(it ->
                            links.isDialling(it.id()) || links.find(it.id()).isPresent());

            Set<NodeId> heard = ConcurrentHashMap.newKeySet();
            fanout.add(new LinkListener() {
                @Override
                public void linkUp(Link link) {
                    heard.add(link.peer());
                }
            });
            links.start();

            TestNode.await("both links", () -> heard.equals(Set.of(member.id(), contact.id())));
        }
    }
}
