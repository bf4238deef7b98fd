package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.service.feature.ListeningPort;
import org.nonos.mesh.kit.health.OperatorError;

class PortCheckTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    /** Of the block for documentation, so no machine has it. */
    private static final InetAddress NOWHERE = InetAddress.ofLiteral("192.0.2.7");

    private static ListeningPort listener(String name, InetAddress address, int port, boolean needed) {
        return new ListeningPort(name + "-address", name + "-port", new InetSocketAddress(address, port), needed);
    }

    private static void check(ListeningPort... listeners) {
        new PortCheck(List.of(listeners), 0).run();
    }

    private static ServerSocket taken() throws IOException {
        return new ServerSocket(0, 1, LOOPBACK);
    }

    @Test
    void allPortsThatAreTakenAreToldAtOnceWithTheirSettings() throws IOException {
        try (ServerSocket link = taken();
                ServerSocket socks = taken();
                ServerSocket admin = taken()) {
            assertThatThrownBy(() -> check(
                            listener("link", LOOPBACK, link.getLocalPort(), true),
                            listener("free", LOOPBACK, 0, true),
                            listener("socks", LOOPBACK, socks.getLocalPort(), false),
                            listener("admin", LOOPBACK, admin.getLocalPort(), true)))
                    .isInstanceOf(OperatorError.class)
                    .hasMessage(
                            "ports are taken, perhaps by another node on this machine: stop the programs that use them, or set"
                                    + " link-port (now " + link.getLocalPort() + "), socks-port (now "
                                    + socks.getLocalPort()
                                    + "), admin-port (now " + admin.getLocalPort() + ") to free ones");
        }
    }

    @Test
    void aPortWithoutWhichTheNodeRunsDoesNotStopIt() throws IOException {
        try (ServerSocket socks = taken()) {
            ListeningPort listener = listener("socks", LOOPBACK, socks.getLocalPort(), false);
            assertThatCode(() -> check(listener)).doesNotThrowAnyException();
        }
    }

    @Test
    void anAddressThatTheMachineLacksIsNamedWithThoseThatItHas() {
        assertThatThrownBy(() -> check(listener("link", NOWHERE, 40_511, true), listener("admin", NOWHERE, 0, true)))
                .hasMessageContaining("link-address is 192.0.2.7, which this machine does not have; it has ")
                .hasMessageContaining("admin-address is 192.0.2.7")
                .hasMessageContaining("127.0.0.1")
                .hasMessageNotContaining("port");
    }

    @Test
    void aPortThatTwoSettingsGiveIsNotBlamedOnOthers() throws IOException {
        int free;
        try (ServerSocket socket = taken()) {
            free = socket.getLocalPort();
        }
        ListeningPort link = listener("link", InetAddress.ofLiteral("0.0.0.0"), free, true);
        assertThatThrownBy(() -> check(link, listener("admin", LOOPBACK, free, true)))
                .hasMessage("link-port and admin-port are both " + free + ", and each needs a port of its own");
        // The second has none then, and the node does without it.
        assertThatCode(() -> check(link, listener("socks", LOOPBACK, free, false)))
                .doesNotThrowAnyException();
        assertThatCode(() -> check(listener("link", LOOPBACK, 0, true), listener("admin", LOOPBACK, 0, true)))
                .doesNotThrowAnyException();
    }

    @Test
    void aBeaconPortThatIsNotSharedIsToldAndNeverToBeChanged() throws IOException {
        try (DatagramSocket other = new DatagramSocket(null)) {
            other.setReuseAddress(false);
            other.bind(new InetSocketAddress(0));
            assertThatThrownBy(() -> new PortCheck(List.of(), other.getLocalPort()).run())
                    .hasMessageContaining("UDP port " + other.getLocalPort())
                    .hasMessageContaining("mesh.gateway.beacon-enabled")
                    .hasMessageNotContaining("beacon-port");
        }
    }

    @Test
    void nodesOfOneMachineShareTheBeaconPort() throws IOException {
        try (DatagramSocket node = new DatagramSocket(null)) {
            node.setReuseAddress(true);
            node.bind(new InetSocketAddress(0));
            assertThatCode(() -> new PortCheck(List.of(), node.getLocalPort()).run())
                    .doesNotThrowAnyException();
        }
    }
}
