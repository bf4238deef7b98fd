package org.nonos.mesh.kit.trace;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line when the collector stops accepting spans, and one when it accepts them again. */
final class ReportingExporter implements SpanExporter {

    private static final Logger LOG = LoggerFactory.getLogger(ReportingExporter.class);

    private final SpanExporter exporter;
    private final String endpoint;
    private final AtomicBoolean working = new AtomicBoolean(true);

    ReportingExporter(SpanExporter exporter, String endpoint) {
        this.exporter = exporter;
        this.endpoint = endpoint;
    }

    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
        CompletableResultCode result = exporter.export(spans);
        return result.whenComplete(() -> report(result.isSuccess()));
    }

    private void report(boolean accepted) {
        if (working.getAndSet(accepted) == accepted) {
            return;
        }
        if (accepted) {
            LOG.info("The trace collector at {} accepts spans again.", endpoint);
        } else {
            LOG.warn(
                    "The trace collector at {} does not accept spans, so they are dropped. Check the collector and"
                            + " mesh.tracing.endpoint, or set logging.level.io.opentelemetry=warn to see the cause.",
                    endpoint);
        }
    }

    @Override
    public CompletableResultCode flush() {
        return exporter.flush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return exporter.shutdown();
    }
}
