package org.nonos.mesh.kit.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.LoggedLines;
import org.nonos.mesh.protocol.layer.Layer;

class ConnectionWatchTest {

    private final String name = InProcessServerBuilder.generateName();
    private final BlockingQueue<Runnable> retries = new LinkedBlockingQueue<>();

    @AutoClose("shutdownNow")
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(name).directExecutor().build();

    @AutoClose
    private final LoggedLines log = new LoggedLines(ConnectionWatch.class);

    @Test
    void aLongOutageMakesTwoLines() throws Exception {
        Server server = serve();
        new ConnectionWatch(Layer.STATE, channel, retries::add).watch();
        assertThat(log.lines).isEmpty();

        server.shutdownNow();
        retry(100);
        server = serve();
        retry(1);

        await().untilAsserted(() -> assertThat(log.lines)
                .satisfiesExactly(
                        line -> assertThat(line).contains("state layer", "cannot be reached"),
                        line -> assertThat(line).contains("state layer", "reachable again")));
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void aLayerThatNeverAnsweredIsGivenTimeToStart() throws Exception {
        new ConnectionWatch(Layer.STATE, channel, retries::add).watch();

        retry(ConnectionWatch.QUIET_RETRIES - 1);
        assertThat(log.lines).isEmpty();

        retry(10);
        assertThat(log.lines).hasSize(1);
    }

    private Server serve() throws IOException {
        return InProcessServerBuilder.forName(name).directExecutor().build().start();
    }

    private void retry(int times) throws InterruptedException {
        for (int i = 0; i < times; i++) {
            retries.take().run();
        }
    }
}
