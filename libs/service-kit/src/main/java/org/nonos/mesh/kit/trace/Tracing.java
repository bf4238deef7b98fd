package org.nonos.mesh.kit.trace;

import io.grpc.ClientInterceptor;
import io.grpc.ServerInterceptor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Observes the admin requests and local calls of one process. It has an observation registry of its own, because the
 * observations in Spring's registry hold URLs and exceptions, which must never be exported.
 */
public final class Tracing implements AutoCloseable {

    private final ObservationRegistry registry = ObservationRegistry.create();
    private @Nullable SpanExport export;

    /** Creates an instance that passes trace ids on and records nothing. */
    public Tracing() {}

    /** Records latencies, and starts OpenTelemetry only if the settings name a collector. */
    public Tracing(MeterRegistry meters, TracingProperties settings, ConfigurableEnvironment environment) {
        TraceLogFilter.install();
        registry.observationConfig().observationHandler(new CallTimers(meters));
        if (!settings.endpoint().isEmpty()) {
            export = new SpanExport(settings, environment, registry);
        }
    }

    /** Starts an admin request, which continues its client's trace if it has a valid {@code traceparent} header. */
    public Operation request(@Nullable String traceparent) {
        return new Operation(Operation.Kind.REQUEST, Layer.GATEWAY, TraceContext.ofHeader(traceparent)).start(registry);
    }

    /** Returns the interceptor for a channel to this layer. */
    public ClientInterceptor client(Layer layer) {
        return new CallInterceptor(layer, registry);
    }

    /** Returns the interceptor for a service of this layer. */
    public ServerInterceptor server(Layer layer) {
        return new CallInterceptor(layer, registry);
    }

    @Override
    public void close() {
        if (export != null) {
            export.close();
        }
    }
}
