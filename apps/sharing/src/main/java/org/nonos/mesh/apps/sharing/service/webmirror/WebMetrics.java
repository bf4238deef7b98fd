package org.nonos.mesh.apps.sharing.service.webmirror;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** No metric says which zone, ticket or visitor it concerns. */
final class WebMetrics {
    final AtomicInteger connections = new AtomicInteger();
    final Counter sentBytes;
    private final Map<Outcome, Counter> requests = new EnumMap<>(Outcome.class);

    WebMetrics(MeterRegistry registry, Supplier<Number> spentBudgets) {
        for (Outcome outcome : Outcome.values()) {
            requests.put(
                    outcome,
                    Counter.builder("mesh.gateway.web.requests")
                            .description("Requests of browsers to the web mirror")
                            .tag("outcome", outcome.code())
                            .register(registry));
        }
        sentBytes = Counter.builder("mesh.gateway.web.sent.bytes")
                .description("Sent to browsers")
                .register(registry);
        Gauge.builder("mesh.gateway.web.connections", connections::get)
                .description("Open connections to the web mirror")
                .register(registry);
        Gauge.builder("mesh.gateway.web.spent.budgets", spentBudgets)
                .description("Tickets whose traffic for this month is used up")
                .register(registry);
    }

    void count(Outcome outcome) {
        Objects.requireNonNull(requests.get(outcome)).increment();
    }
}
