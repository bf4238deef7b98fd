package org.nonos.mesh.kit.trace;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.layer.Layer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An admin request, or one side of a local call. A span is made from these fields alone. Its name and status must come from
 * the program's own constants and never from a request, a peer or an exception, because those can hold links and file names.
 */
public final class Operation extends Observation.Context {

    enum Kind {
        REQUEST,
        UNARY_CALL,
        STREAM_CALL,
        SERVED_CALL
    }

    final Kind kind;
    final Layer layer;
    final long startNanos = System.nanoTime();
    String status = "";
    boolean failed;

    /** This starts as the parent. If export is on, the span's own position replaces it. Background calls have none. */
    @Nullable
    TraceContext trace;

    private final AtomicBoolean ended = new AtomicBoolean();
    private Observation observation = Observation.NOOP;

    /** @param layer the layer that answers */
    Operation(Kind kind, Layer layer, @Nullable TraceContext parent) {
        this.kind = kind;
        this.layer = layer;
        this.trace = parent;
    }

    Operation start(ObservationRegistry registry) {
        observation = Observation.start("mesh.operation", () -> this, registry);
        if (trace == null && kind == Kind.REQUEST) {
            trace = TraceContext.random();
        }
        return this;
    }

    /** Returns the position under which the work of this operation runs. */
    public TraceContext trace() {
        return Objects.requireNonNull(trace, "a background call has no trace");
    }

    boolean isCaller() {
        return kind == Kind.UNARY_CALL || kind == Kind.STREAM_CALL;
    }

    /**
     * Ends the operation. Only the first call has an effect.
     *
     * @param name a route's template or a gRPC method
     * @param status an HTTP status or the name of a gRPC status
     */
    public void end(String name, String status, boolean failed) {
        if (ended.getAndSet(true)) {
            return;
        }
        this.status = status;
        this.failed = failed;
        observation.contextualName(name).stop();
        if (!isCaller()) {
            Logger log = LoggerFactory.getLogger("org.nonos.mesh." + layer.id() + ".Requests");
            if (log.isDebugEnabled()) {
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                trace().run(() -> log.debug("{} ended with status {} after {} ms.", name, status, millis));
            }
        }
    }
}
