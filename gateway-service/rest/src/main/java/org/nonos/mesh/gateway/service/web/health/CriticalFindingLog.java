package org.nonos.mesh.gateway.service.web.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.kit.health.Finding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Writes a line when a critical finding of any layer begins and when it ends. It looks every half minute, which also bounds the rate. */
public final class CriticalFindingLog implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(CriticalFindingLog.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Mono<HealthReport> reports;
    private final Disposable.Swap looking = Disposables.swap();
    private volatile boolean running;
    private Set<String> standing = Set.of();

    public CriticalFindingLog(Mono<HealthReport> reports) {
        this.reports = reports;
    }

    @Override
    public void start() {
        running = true;
        looking.update(Mono.delay(INTERVAL)
                .then(reports)
                .onErrorComplete()
                .repeat()
                .subscribe(report -> changesIn(report).forEach(line -> LOG.warn("{}", line))));
    }

    synchronized List<String> changesIn(HealthReport report) {
        Map<String, FindingJson> now = new LinkedHashMap<>();
        for (LayerJson layer : report.layers()) {
            layer.findings().stream()
                    .filter(it -> it.severity().equals(Finding.Severity.CRITICAL.name()))
                    .forEach(it -> now.put(it.code() + " (" + layer.name() + ")", it));
        }
        List<String> lines = Stream.concat(
                        now.entrySet().stream()
                                .filter(it -> !standing.contains(it.getKey()))
                                .map(it -> it.getKey() + ": " + it.getValue().sentence() + " "
                                        + it.getValue().remedy()),
                        standing.stream().filter(it -> !now.containsKey(it)).map(it -> it + " has ended."))
                .toList();
        standing = now.keySet();
        return lines;
    }

    @Override
    public void stop() {
        running = false;
        looking.update(Disposables.disposed());
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
