package org.nonos.mesh.kit.trace;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import org.jspecify.annotations.Nullable;

/**
 * Turns operations into spans. This is the only code that writes to a span. Background calls get none, because their times
 * would show when this node relayed or served for others.
 */
record SpanHandler(Tracer tracer) implements ObservationHandler<Operation> {

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof Operation operation
                && (operation.trace != null || operation.kind == Operation.Kind.REQUEST);
    }

    @Override
    public void onStart(Operation operation) {
        Span span = tracer.spanBuilder(operation.kind.name())
                .setParent(parent(operation.trace))
                .setSpanKind(operation.isCaller() ? SpanKind.CLIENT : SpanKind.SERVER)
                .setAttribute("mesh.layer", operation.layer.id())
                .startSpan();
        operation.put(Span.class, span);
        SpanContext own = span.getSpanContext();
        if (own.isValid()) {
            operation.trace = new TraceContext(own.getTraceId(), own.getSpanId(), own.isSampled());
        }
    }

    private static Context parent(@Nullable TraceContext trace) {
        if (trace == null) {
            return Context.root();
        }
        TraceFlags flags = trace.sampled() ? TraceFlags.getSampled() : TraceFlags.getDefault();
        return Context.root()
                .with(Span.wrap(SpanContext.createFromRemoteParent(
                        trace.traceId(), trace.spanId(), flags, TraceState.getDefault())));
    }

    @Override
    public void onStop(Operation operation) {
        Span span = operation.getRequired(Span.class);
        span.updateName(String.valueOf(operation.getContextualName()))
                .setAttribute("mesh.status", operation.status)
                .setStatus(operation.failed ? StatusCode.ERROR : StatusCode.UNSET)
                .end();
    }
}
