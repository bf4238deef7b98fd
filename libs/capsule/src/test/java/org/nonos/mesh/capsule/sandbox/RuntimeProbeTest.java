package org.nonos.mesh.capsule.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RuntimeProbeTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    @Test
    void onlyAServerThatWorksAnswersAndNoProbeStartsARunner() throws Exception {
        Path socket = folder.resolve("socket");
        AtomicInteger runners = new AtomicInteger();
        assertThat(RuntimeProbe.answers(socket, LONG)).as("never started").isFalse();
        try (ExecutorService thread = Executors.newSingleThreadExecutor();
                ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                        .bind(UnixDomainSocketAddress.of(socket))) {
            assertThat(RuntimeProbe.answers(socket, Duration.ofMillis(100)))
                    .as("frozen")
                    .isFalse();
            Future<?> serving = thread.submit(() -> {
                RuntimeServer.serve(server, () -> {
                    runners.incrementAndGet();
                    return echo();
                });
                return null;
            });

            assertThat(RuntimeProbe.answers(socket, LONG)).as("working").isTrue();

            RunnerPipe pipe = RunnerPipe.connect(socket);
            byte[] capsule = {0, 0, 0, 2, 7, 8};
            pipe.questions().write(capsule);
            assertThat(pipe.answers().readNBytes(capsule.length)).isEqualTo(capsule);
            pipe.end().close();
            assertThat(runners).hasValue(1);
            assertThat(serving).isNotDone();
        }
        assertThat(RuntimeProbe.answers(socket, LONG)).as("stopped").isFalse();
    }

    private static RunnerPipe echo() throws IOException {
        Pipe pipe = Pipe.open();
        return new RunnerPipe(
                Channels.newInputStream(pipe.source()), Channels.newOutputStream(pipe.sink()), pipe.sink());
    }
}
