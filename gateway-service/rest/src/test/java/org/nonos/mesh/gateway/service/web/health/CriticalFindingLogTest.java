package org.nonos.mesh.gateway.service.web.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import reactor.core.publisher.Mono;

class CriticalFindingLogTest {
    @Test
    void aCriticalFindingGetsOneLineAtItsBeginningAndOneAtItsEnd() {
        CriticalFindingLog log = new CriticalFindingLog(Mono.never());
        FindingJson warning = new FindingJson("SLOW", "WARNING", "It is slow.", "Wait.");
        HealthReport frozen = report(warning, new FindingJson("BUSY", "CRITICAL", "It is frozen.", "Restart it."));

        assertThat(log.changesIn(frozen)).containsExactly("BUSY (trust): It is frozen. Restart it.");
        assertThat(log.changesIn(frozen)).isEmpty();
        assertThat(log.changesIn(report(warning))).containsExactly("BUSY (trust) has ended.");
    }

    private static HealthReport report(FindingJson... findings) {
        return new HealthReport(
                List.of(new LayerJson("trust", "up", Map.of(), List.of(findings))), List.of(), List.of(), false);
    }
}
