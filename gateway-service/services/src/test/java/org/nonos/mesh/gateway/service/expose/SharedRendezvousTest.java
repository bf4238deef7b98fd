package org.nonos.mesh.gateway.service.expose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nonos.mesh.gateway.SharedCircuitLimits;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;

/** The service's end is started late, so that it stands for a node that stalls. */
@Timeout(60)
class SharedRendezvousTest {

    private final LoopStream[] wire = LoopStream.pair();
    private final IdleRendezvous idle = new IdleRendezvous(new SharedCircuitLimits(0, 0));
    private final BlockingQueue<ByteStream> accepted = new LinkedBlockingQueue<>();

    private SharedRendezvous client(Duration grace) {
        return new SharedRendezvous(
                wire[0], Optional.empty(), idle, new SharedRendezvous.Silence(Duration.ZERO, grace));
    }

    private ByteStream startService() {
        return new SharedRendezvous(
                        wire[1],
                        Optional.of((_, stream) -> accepted.add(stream)),
                        idle,
                        new SharedRendezvous.Silence(Duration.ZERO, Duration.ofHours(1)))
                .start();
    }

    @AfterEach
    void stop() {
        wire[0].fail(EndReason.FAILED);
    }

    @Test
    void aRequestOutlastsAStallThatAnotherConnectionGaveUpOn() throws Exception {
        SharedRendezvous client = client(Duration.ofHours(1));
        ByteStream impatient = client.start();
        ByteStream request = client.openOptimistically(80).orElseThrow();

        impatient.fail(EndReason.TIMEOUT);
        assertThat(client.openOptimistically(80)).isEmpty();

        startService();
        accepted.take().write(new byte[] {7}, 0, 1);
        assertThat(request.read(Long.MAX_VALUE)).containsExactly(7);
    }

    @Test
    void aServiceThatHasSeenAStallDeclinesSoThatTheRequestMayBeRepeated() {
        SharedRendezvous client = client(Duration.ofHours(1));
        startService().fail(EndReason.TIMEOUT);
        client.start();

        ByteStream request = client.openOptimistically(80).orElseThrow();

        assertThatThrownBy(() -> request.read(Long.MAX_VALUE))
                .isInstanceOfSatisfying(
                        StreamFailure.class, it -> assertThat(it.reason()).isEqualTo(EndReason.RESOURCE_LIMIT));
        assertThat(accepted).isEmpty();
    }

    @Test
    void aRendezvousThatStaysSilentEndsItsRequests() {
        SharedRendezvous client = client(Duration.ZERO);
        ByteStream impatient = client.start();
        ByteStream request = client.openOptimistically(80).orElseThrow();

        impatient.fail(EndReason.TIMEOUT);

        assertThatThrownBy(() -> request.read(Long.MAX_VALUE)).hasMessageContaining("aborted");
    }

    @Test
    void everyConnectionLearnsThatTheCircuitDrains() throws Exception {
        CompletableFuture<Runnable> circuitListener = new CompletableFuture<>();
        ByteStream records = new ByteStream() {
            @Override
            public void onDrain(Runnable listener) {
                circuitListener.complete(listener);
            }

            @Override
            public byte[] read(long deadlineNanos) throws StreamFailure {
                return wire[0].read(deadlineNanos);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws StreamFailure {
                wire[0].write(bytes, offset, length);
            }

            @Override
            public void finish() {}

            @Override
            public void fail(EndReason reason) {}
        };
        SharedRendezvous client = new SharedRendezvous(records, Optional.empty(), idle);
        CountDownLatch told = new CountDownLatch(2);
        client.start().onDrain(told::countDown);
        ByteStream late = client.openOptimistically(80).orElseThrow();

        circuitListener.join().run();
        late.onDrain(told::countDown);

        told.await();
    }
}
