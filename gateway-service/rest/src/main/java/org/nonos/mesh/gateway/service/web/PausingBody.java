package org.nonos.mesh.gateway.service.web;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Sinks;

/**
 * The body of an upload that holds something for which other requests may wait. Such a request ends the upload if its client has
 * paused for long. Time in which the node asks for no bytes does not count as a pause.
 */
public final class PausingBody {

    static final Duration LONG_PAUSE = Duration.ofSeconds(30);

    /** A client that sends less than this counts as paused, so that a trickle of bytes cannot keep others waiting. */
    static final int PROGRESS_BYTES = 64 * 1024;

    private final Flux<DataBuffer> body;
    private final LongSupplier steadyNanos;
    private final Sinks.Empty<Void> ending = Sinks.empty();
    private volatile boolean ended;
    private boolean complete;
    private long wantedBuffers;
    private long bytesSinceProgress;
    private long progressAtNanos;

    public PausingBody(ServerHttpRequest request) {
        this(request.getBody(), System::nanoTime);
    }

    PausingBody(Flux<DataBuffer> body, LongSupplier steadyNanos) {
        this.body = body;
        this.steadyNanos = steadyNanos;
    }

    /** Returns the bytes, which end with a {@link CallFailure} if {@link #endIfPaused} has ended the upload. */
    public Flux<DataBuffer> bytes() {
        return body.doOnRequest(this::wanted)
                .doOnNext(this::arrived)
                .doOnTerminate(this::completed)
                .takeUntilOther(ending.asMono())
                .concatWith(Mono.defer(() -> ended
                        ? Mono.error(CallFailure.busy(
                                "The upload paused while others were waiting, so nothing was stored. Send it again."))
                        : Mono.empty()));
    }

    private synchronized void wanted(long buffers) {
        if (wantedBuffers == 0) {
            progressAtNanos = steadyNanos.getAsLong();
        }
        wantedBuffers = Operators.addCap(wantedBuffers, buffers);
    }

    private synchronized void arrived(DataBuffer buffer) {
        wantedBuffers--;
        bytesSinceProgress += buffer.readableByteCount();
        if (bytesSinceProgress >= PROGRESS_BYTES) {
            bytesSinceProgress = 0;
            progressAtNanos = steadyNanos.getAsLong();
        }
    }

    private synchronized void completed() {
        complete = true;
    }

    /** Ends the upload if its client has paused for long. */
    public void endIfPaused() {
        if (markEndedIfPaused()) {
            ending.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    private synchronized boolean markEndedIfPaused() {
        if (ended
                || complete
                || wantedBuffers == 0
                || steadyNanos.getAsLong() - progressAtNanos < LONG_PAUSE.toNanos()) {
            return false;
        }
        ended = true;
        return true;
    }
}
