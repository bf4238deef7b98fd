package org.nonos.mesh.gateway.service.web;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.grpc.StatusRuntimeException;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Replaces Reactor Netty's stack trace with one line when a layer fails during a download. A bug keeps its stack trace. */
final class BrokenAnswerLog extends TurboFilter {

    private static final BrokenAnswerLog INSTANCE = new BrokenAnswerLog();

    static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            logback.getTurboFilterList().addIfAbsent(INSTANCE);
        }
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] values, Throwable failure) {
        boolean expected = failure instanceof CallFailure || failure instanceof StatusRuntimeException;
        if (!expected || !logger.getName().equals("reactor.netty.http.server.HttpServerOperations")) {
            return FilterReply.NEUTRAL;
        }
        LoggerFactory.getLogger(BrokenAnswerLog.class)
                .warn(
                        "A response ended early with the error {}.",
                        CallFailure.of(failure).code());
        return FilterReply.DENY;
    }
}
