package org.nonos.mesh.kit.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nonos.mesh.protocol.layer.Layer;

/** gRPC has no virtual clock and pings every ten seconds at most, so one test checks three connections side by side. */
@Tag("slow")
class KeepAliveTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SETTINGS = HexFormat.of().parseHex("000000040000000000");
    private static final byte[] PING = HexFormat.of().parseHex("000008060000000000" + "00".repeat(8));
    private static final int TYPE_PING = 6;
    private static final int TYPE_GOAWAY = 7;

    private static LocalTransport transport(int port) {
        return LocalTransport.Network.create(
                new LocalProperties("network", "127.0.0.1", port, Map.of("gateway", "127.0.0.1:" + port), null),
                port,
                LocalToken.random());
    }

    @Test
    @Timeout(120)
    void bothEndsGiveUpAPeerThatHasVanishedAndAServerPermitsPings() throws IOException {
        Server server = transport(0).server().build().start();
        try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);
                Socket silentClient = connect(server);
                Socket pingingClient = connect(server)) {
            ManagedChannel channel =
                    transport(listener.getLocalPort()).channel(Layer.GATEWAY).build();
            channel.getState(true);
            try (Socket silentServer = listener.accept()) {
                silentServer.getOutputStream().write(SETTINGS);
                await().until(() -> channel.getState(false) == ConnectivityState.READY);

                // A server with gRPC's defaults would hang up at the third or fourth ping.
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofSeconds(7))
                        .atMost(Duration.ofSeconds(90))
                        .until(new Pinger(pingingClient)::hasFiveAnswers);

                await().atMost(Duration.ofSeconds(30)).until(() -> channel.getState(false) != ConnectivityState.READY);
                silentClient.setSoTimeout(30_000);
                assertThat(silentClient.getInputStream().readAllBytes())
                        .as("the server has hung up")
                        .isNotEmpty();
            } finally {
                channel.shutdownNow();
            }
        } finally {
            server.shutdownNow();
        }
    }

    private static Socket connect(Server server) throws IOException {
        Socket socket = new Socket(LOOPBACK, server.getPort());
        socket.getOutputStream().write(PREFACE);
        socket.getOutputStream().write(SETTINGS);
        return socket;
    }

    private static final class Pinger {
        private final Socket socket;
        private int answers;

        Pinger(Socket socket) {
            this.socket = socket;
        }

        boolean hasFiveAnswers() throws IOException {
            socket.getOutputStream().write(PING);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            boolean answered = false;
            while (!answered) {
                int lengthAndType = in.readInt();
                int flags = in.readByte();
                in.skipNBytes(Integer.BYTES + (lengthAndType >>> 8));
                assertThat(lengthAndType & 0xff).isNotEqualTo(TYPE_GOAWAY);
                answered = (lengthAndType & 0xff) == TYPE_PING && flags == 1;
            }
            return ++answers == 5;
        }
    }
}
