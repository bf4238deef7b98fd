package org.nonos.mesh.kit.trace;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.Marker;

/** Copies the trace id into the MDC just before a line is logged, so that a change of threads costs nothing for logging. */
final class TraceLogFilter extends TurboFilter {

    private static final TraceLogFilter INSTANCE = new TraceLogFilter();
    private static final String TRACE_ID = "traceId";

    static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            logback.getTurboFilterList().addIfAbsent(INSTANCE);
        }
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] values, Throwable failure) {
        if (level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            TraceContext trace = TraceContext.current();
            if (trace == null) {
                MDC.remove(TRACE_ID);
            } else {
                MDC.put(TRACE_ID, trace.traceId());
            }
        }
        return FilterReply.NEUTRAL;
    }
}
