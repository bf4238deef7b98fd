package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.DownloadJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The state of a read's latest download. A page cannot observe or stop what its browser saves, so it asks the node. */
final class DownloadProgress {
    private enum State {
        WAITING,
        RUNNING,
        DONE,
        CANCELLED,
        FAILED
    }

    private final Sinks.Empty<Void> cancellation = Sinks.empty();
    private State state = State.WAITING;
    private long sentBytes;
    private @Nullable String failure;

    /** Refuses after a cancellation, since browsers retry a broken download by themselves. */
    synchronized void start() {
        if (state == State.CANCELLED) {
            throw CallFailure.conflict(ErrorCodes.CANCELLED, "This download was cancelled; open the link again.");
        }
        state = State.RUNNING;
        sentBytes = 0;
        failure = null;
    }

    synchronized void add(long bytes) {
        sentBytes += bytes;
    }

    synchronized void finish() {
        if (state == State.RUNNING) {
            state = State.DONE;
        }
    }

    synchronized void fail(String sentence) {
        if (state == State.RUNNING) {
            state = State.FAILED;
            failure = sentence;
        }
    }

    synchronized void cancel() {
        if (state != State.DONE) {
            state = State.CANCELLED;
            failure = null;
            cancellation.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    Mono<Void> whenCancelled() {
        return cancellation.asMono();
    }

    synchronized DownloadJson toJson() {
        return new DownloadJson(state.name().toLowerCase(Locale.ROOT), sentBytes, failure);
    }
}
