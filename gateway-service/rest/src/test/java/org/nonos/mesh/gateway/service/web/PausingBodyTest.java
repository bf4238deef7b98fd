package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class PausingBodyTest {

    private final AtomicLong nanos = new AtomicLong();
    private final Sinks.Many<DataBuffer> client = Sinks.many().unicast().onBackpressureBuffer();
    private final PausingBody body = new PausingBody(client.asFlux(), nanos::get);

    private void sendAfter(Duration pause, int bytes) {
        nanos.addAndGet(pause.toNanos());
        client.emitNext(
                DefaultDataBufferFactory.sharedInstance.wrap(new byte[bytes]), Sinks.EmitFailureHandler.FAIL_FAST);
        body.endIfPaused();
    }

    @Test
    void aTrickleIsEndedWithARefusalAndNeverLooksComplete() {
        CompletableFuture<Long> read = body.bytes().count().toFuture();

        sendAfter(PausingBody.LONG_PAUSE.minusMillis(1), 1);
        assertThat(read).isNotDone();

        sendAfter(Duration.ofMillis(1), 1);
        assertThatThrownBy(() -> read.getNow(0L))
                .cause()
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure -> assertThat(failure.isBusy()).isTrue());
    }

    @Test
    void anUploadThatMakesProgressIsNotEnded() {
        CompletableFuture<Long> read = body.bytes().count().toFuture();

        sendAfter(PausingBody.LONG_PAUSE, PausingBody.PROGRESS_BYTES);
        sendAfter(PausingBody.LONG_PAUSE, PausingBody.PROGRESS_BYTES);
        client.emitComplete(Sinks.EmitFailureHandler.FAIL_FAST);

        assertThat(read).isCompletedWithValue(2L);
    }

    @Test
    void aClientIsNotBlamedWhileTheNodeReadsNothing() {
        CompletableFuture<Void> read =
                body.bytes().concatMap(_ -> Mono.never()).then().toFuture();

        sendAfter(Duration.ZERO, 1);
        sendAfter(PausingBody.LONG_PAUSE, 1);

        assertThat(read).isNotDone();
    }
}
