package org.nonos.mesh.kit.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.trace.Tracing;
import org.nonos.mesh.protocol.layer.Layer;

@Tag("slow")
class LocalChannelsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void aLayerInAnotherProcessIsConnectedOnlyWhileItListens() throws Exception {
        int port = LocalApiTest.freePort();
        LocalTransport transport = LocalTransport.Network.create(
                new LocalProperties("network", "127.0.0.1", port, Map.of("state", "127.0.0.1:" + port), null),
                port,
                LocalToken.random());
        Server server = transport.server().build();
        try (LocalChannels channels = new LocalChannels(transport, List.of(Layer.GATEWAY), new Tracing())) {
            assertThat(channels.isConnected(Layer.GATEWAY)).isTrue();
            assertThat(channels.isConnected(Layer.STATE)).isFalse();
            server.start();
            await().atMost(LIMIT).until(() -> channels.isConnected(Layer.STATE));
            server.shutdownNow();
            await().atMost(LIMIT).until(() -> !channels.isConnected(Layer.STATE));
        } finally {
            server.shutdownNow();
        }
    }
}
