package org.nonos.mesh.gateway.service.realm;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.gateway.realm.Member;

/** Counts the members of a closed mesh by the fingerprints of their keys. */
final class RealmMetrics {

    /** Members choose what they report, so the number of series needs a limit. */
    private static final int MAX_UNLISTED_KEYS = 8;

    private final MultiGauge lacking;
    private final MultiGauge holders;
    private volatile RealmView latest = RealmView.OPEN;

    RealmMetrics(MeterRegistry registry) {
        Gauge.builder("mesh.gateway.realm.keys", () -> latest.keys().size())
                .description("Realm keys that this node accepts")
                .register(registry);
        Gauge.builder(
                        "mesh.gateway.realm.key.file.usable",
                        () -> latest.fileProblem().isEmpty() ? 1 : 0)
                .description("Whether the realm key file can be used")
                .register(registry);
        lacking = MultiGauge.builder("mesh.gateway.realm.key.lacking")
                .description("Other members that lack one of this node's realm keys")
                .register(registry);
        holders = MultiGauge.builder("mesh.gateway.realm.key.holders")
                .description("Other members that accept a realm key")
                .register(registry);
        // An open node has the series too, so that one dashboard and one alert serve every node.
        lacking.register(List.of(row("none", "preferred", true, 0)));
        holders.register(List.of(row("none", "listed", true, 0)));
    }

    void update(RealmView view) {
        if (view.equals(latest)) {
            return;
        }
        latest = view;
        List<Member> members = view.admitted();
        Map<String, Long> counts = new TreeMap<>();
        members.forEach(member -> member.keys().forEach(key -> counts.merge(key, 1L, Long::sum)));
        List<MultiGauge.Row<?>> lackingRows = new ArrayList<>();
        List<MultiGauge.Row<?>> holderRows = new ArrayList<>();
        for (String key : view.keys()) {
            long count = counts.getOrDefault(key, 0L);
            lackingRows.add(row(key, "preferred", key.equals(view.keys().getFirst()), members.size() - count));
            holderRows.add(row(key, "listed", true, count));
        }
        counts.entrySet().stream()
                .filter(it -> !view.keys().contains(it.getKey()))
                .limit(MAX_UNLISTED_KEYS)
                .forEach(it -> holderRows.add(row(it.getKey(), "listed", false, it.getValue())));
        lacking.register(lackingRows, true);
        holders.register(holderRows, true);
    }

    private static MultiGauge.Row<?> row(String key, String label, boolean value, long count) {
        return MultiGauge.Row.of(Tags.of("fingerprint", key, label, String.valueOf(value)), count);
    }
}
