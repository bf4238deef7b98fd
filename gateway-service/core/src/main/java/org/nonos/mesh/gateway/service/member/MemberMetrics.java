package org.nonos.mesh.gateway.service.member;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.gateway.member.PresenceTable;
import org.nonos.mesh.protocol.identity.NodeId;

/** Gives each member a series. A filter replaces the member's name with a pseudonym, unless the operator shows names. */
final class MemberMetrics {
    private static final int MAX_SERIES = 256;

    private final MultiGauge since;
    private Map<Tags, Long> latest = Map.of();

    MemberMetrics(MeterRegistry registry) {
        since = MultiGauge.builder("mesh.gateway.member.since.seconds")
                .description("When a member got its present state")
                .register(registry);
        update(List.of(), Map.of());
    }

    void update(List<PresenceTable.Listed> members, Map<NodeId, String> names) {
        Map<Tags, Long> series = new HashMap<>();
        members.stream()
                .sorted(Comparator.comparing(
                        (PresenceTable.Listed it) -> it.row().presence()))
                .limit(MAX_SERIES)
                .forEach(it -> series.put(
                        tags(
                                MemberFindings.nameOf(it.row().node(), names),
                                it.row().presence().id(),
                                it.row().release(),
                                it.reason()),
                        it.row().sinceMillis() / 1_000));
        if (series.isEmpty()) {
            // A node without members has the metric too, so that one dashboard and one alert serve every node.
            series.put(tags("", "none", "", ""), 0L);
        }
        if (!series.equals(latest)) {
            latest = series;
            since.register(
                    series.entrySet().stream()
                            .<MultiGauge.Row<?>>map(it -> MultiGauge.Row.of(it.getKey(), it.getValue()))
                            .toList(),
                    true);
        }
    }

    private static Tags tags(String member, String state, String version, String reason) {
        return Tags.of("member", member, "state", state, "version", version, "reason", reason);
    }
}
