package org.nonos.mesh.kit.trace;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Records how long local calls take, as their callers see it. */
final class CallTimers implements ObservationHandler<Operation> {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        Duration.ofSeconds(10)
    };

    /** This call is answered only when there is an event, so its duration is not a latency. */
    private static final String LONG_POLL = "State/TakeEvents";

    private final MeterRegistry meters;

    /** The methods of the local API and gRPC's status codes bound the size of this map. */
    private final Map<List<String>, Timer> timers = new ConcurrentHashMap<>();

    CallTimers(MeterRegistry meters) {
        this.meters = meters;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof Operation operation && operation.isCaller();
    }

    @Override
    public void onStop(Operation call) {
        long nanos = System.nanoTime() - call.startNanos;
        String method = String.valueOf(call.getContextualName());
        timers.computeIfAbsent(List.of(call.layer.id(), method, call.status), _ -> register(call, method))
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer register(Operation call, String method) {
        return Timer.builder("mesh.local.calls")
                .description("The duration of calls between the layers of this node")
                .tags("layer", call.layer.id(), "method", method, "status", call.status)
                .tag("kind", call.kind == Operation.Kind.UNARY_CALL && !method.equals(LONG_POLL) ? "unary" : "stream")
                .serviceLevelObjectives(BUCKETS)
                .register(meters);
    }
}
