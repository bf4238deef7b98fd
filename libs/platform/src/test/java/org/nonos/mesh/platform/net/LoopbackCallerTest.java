package org.nonos.mesh.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoopbackCallerTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final LoopbackCaller caller = new LoopbackCaller(0x87BC, 0x9E41);

    @Test
    void aConnectionIsOursOnlyUntilItsProgramClosesIt() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK)) {
            InetSocketAddress server = new InetSocketAddress(LOOPBACK, listener.getLocalPort());
            InetSocketAddress client;
            try (Socket socket = new Socket(LOOPBACK, server.getPort())) {
                client = new InetSocketAddress(LOOPBACK, socket.getLocalPort());
                assertThat(LoopbackCaller.isOwnAccount(client, server)).isTrue();
                assertThat(LoopbackCaller.isOwnAccount(
                                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), client.getPort()), server))
                        .isFalse();
            }
            assertThat(LoopbackCaller.isOwnAccount(client, server)).isFalse();
        }
    }

    @Test
    void theClientsRowOfLinuxCountsAndNotTheServers() {
        String rest = " 01 00000000:00000000 00:00000000 00000000 %5d        0 %d 1 0000000078ad9f3a 20 4 30 10 -1";
        String servers = "   1: 0100007F:9E41 0100007F:87BC" + rest.formatted(1000, 77);
        String clients = "   2: 0100007F:87BC 0100007F:9E41";
        String mapped = "0000000000000000FFFF00000100007F";

        assertThat(caller.uidIn(Stream.of(servers, clients + rest.formatted(65534, 78))))
                .contains(65534);
        assertThat(caller.uidIn(Stream.of(clients.replace("0100007F", mapped) + rest.formatted(1001, 78))))
                .contains(1001);
        assertThat(caller.uidIn(Stream.of(servers, clients + rest.formatted(0, 0))))
                .isEmpty();
    }

    @Test
    void theClientsRowOfWindowsCountsInAnyLanguage() {
        String servers = "  TCP    127.0.0.1:40513        127.0.0.1:34748        ESTABLISHED     12";
        String clients = "  TCP    127.0.0.1:34748        127.0.0.1:40513        ";

        assertThat(caller.processIn(Stream.of(servers, clients + "HERGESTELLT     4321")))
                .contains(4321L);
        assertThat(caller.processIn(Stream.of(servers, clients + "TIME_WAIT       0")))
                .isEmpty();
    }
}
