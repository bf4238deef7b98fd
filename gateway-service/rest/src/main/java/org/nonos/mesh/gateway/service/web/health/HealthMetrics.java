package org.nonos.mesh.gateway.service.web.health;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.HealthJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.kit.health.Finding;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Exports the node's health and findings. It updates them before each scrape, so a node that nobody scrapes does no work for them. */
public final class HealthMetrics implements WebFilter {
    private final Mono<HealthReport> reports;
    private final MeterRegistry registry;
    private final MultiGauge standing;

    /** The values of the gauges that never disappear. Layers and severities bound their number. */
    private final Map<Series, AtomicLong> values = new HashMap<>();

    private record Series(String name, Tags tags) {}

    public HealthMetrics(Mono<HealthReport> reports, MeterRegistry registry) {
        this.reports = reports;
        this.registry = registry;
        this.standing = MultiGauge.builder("mesh.finding")
                .description("1 for each current finding")
                .register(registry);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return exchange.getRequest().getPath().value().equals("/actuator/prometheus")
                ? reports.doOnNext(this::update).then(Mono.defer(() -> chain.filter(exchange)))
                : chain.filter(exchange);
    }

    synchronized void update(HealthReport report) {
        HealthJson verdict = HealthJson.of(report.layers());
        set("mesh.node.healthy", "1 if the node can do all of its work", Tags.empty(), verdict.healthy() ? 1 : 0);
        Stream.concat(
                        report.layers().stream().map(LayerJson::name),
                        report.hasRuntime() ? Stream.of(HealthJson.RUNTIME) : Stream.empty())
                .forEach(name -> set(
                        "mesh.layer.healthy",
                        "1 if the layer answers and has no failure",
                        Tags.of("layer", name),
                        verdict.failing().contains(name) ? 0 : 1));
        for (Finding.Severity severity : Finding.Severity.values()) {
            long count = report.layers().stream()
                    .flatMap(layer -> layer.findings().stream())
                    .filter(finding -> finding.severity().equals(severity.name()))
                    .distinct()
                    .count();
            set("mesh.findings", "The number of current findings", severityTag(severity.name()), count);
        }
        standing.register(report.layers().stream().flatMap(HealthMetrics::rows).toList());
    }

    /** A layer may have several findings with one code, but their gauge must be registered only once. */
    private static Stream<MultiGauge.Row<?>> rows(LayerJson layer) {
        return layer.findings().stream()
                .map(finding -> severityTag(finding.severity()).and("layer", layer.name(), "code", finding.code()))
                .distinct()
                .map(tags -> MultiGauge.Row.of(tags, 1));
    }

    private static Tags severityTag(String severity) {
        return Tags.of("severity", severity.toLowerCase(Locale.ROOT));
    }

    private void set(String name, String description, Tags tags, long value) {
        values.computeIfAbsent(new Series(name, tags), _ -> {
                    AtomicLong held = new AtomicLong(value);
                    Gauge.builder(name, held, AtomicLong::doubleValue)
                            .description(description)
                            .tags(tags)
                            .register(registry);
                    return held;
                })
                .set(value);
    }
}
