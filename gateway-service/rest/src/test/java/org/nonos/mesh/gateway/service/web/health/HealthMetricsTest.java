package org.nonos.mesh.gateway.service.web.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

class HealthMetricsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(MeterRegistry.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final HealthMetrics metrics = new HealthMetrics(Mono.empty(), registry);

    /** Micrometer warns of the first repeated registration, and logs the later ones at the debug level. */
    @BeforeEach
    void recordLog() {
        log.start();
        logger.setLevel(Level.DEBUG);
        logger.addAppender(log);
    }

    @AfterEach
    void restoreLog() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @Test
    void noScrapeRegistersAGaugeThatExists() {
        FindingJson shop = new FindingJson("STALE", "WARNING", "The shop is stale.", "Publish it.");
        FindingJson blog = new FindingJson("STALE", "WARNING", "The blog is stale.", "Publish it.");

        assertThat(warningsAfterScrape(shop, blog)).isEqualTo(2);
        assertThat(warningsAfterScrape(shop)).isEqualTo(1);
        assertThat(registry.find("mesh.finding").gauges()).hasSize(1);
        assertThat(warningsAfterScrape()).isZero();

        assertThat(registry.find("mesh.finding").gauges()).isEmpty();
        assertThat(log.list).isEmpty();
    }

    private double warningsAfterScrape(FindingJson... findings) {
        LayerJson layer = new LayerJson("gateway", "up", Map.of(), List.of(findings));
        metrics.update(new HealthReport(List.of(layer), List.of(), List.of(), false));
        return registry.get("mesh.findings").tag("severity", "warning").gauge().value();
    }
}
