package org.nonos.mesh.kit.local;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Locale;
import org.nonos.mesh.local.logs.LogLevelRequest;
import org.nonos.mesh.local.logs.LogsGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** Changes the log levels of this process. The loggers of libraries are left alone, because they would write tokens. */
public final class LogLevelService extends LogsGrpc.LogsImplBase {

    /** This name selects every layer. */
    public static final String ALL = "all";

    public static final List<String> LEVELS = List.of("error", "warn", "info", "debug", "trace");

    private final List<Layer> here;

    /** @param here the layers that run in this process */
    public LogLevelService(List<Layer> here) {
        this.here = List.copyOf(here);
    }

    @Override
    public void setLevel(LogLevelRequest request, StreamObserver<Empty> answer) {
        List<String> chosen = here.stream()
                .map(Layer::id)
                .filter(id ->
                        request.getLayer().equals(ALL) || request.getLayer().equals(id))
                .toList();
        if (chosen.isEmpty() || !LEVELS.contains(request.getLevel())) {
            answer.onError(Status.INVALID_ARGUMENT
                    .withDescription("This process has no such layer or log level.")
                    .asRuntimeException());
            return;
        }
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        LogLevel level = LogLevel.valueOf(request.getLevel().toUpperCase(Locale.ROOT));
        chosen.forEach(id -> logging.setLogLevel("org.nonos.mesh." + id, level));
        if (chosen.contains(Layer.GATEWAY.id())) {
            // The applications run in the gateway's process, and users know them as a part of that layer.
            logging.setLogLevel("org.nonos.mesh.apps", level);
        }
        if (chosen.size() == here.size()) {
            // The code that the layers share follows when the whole process is meant.
            logging.setLogLevel("org.nonos.mesh", level);
        }
        answer.onNext(Empty.getDefaultInstance());
        answer.onCompleted();
    }
}
