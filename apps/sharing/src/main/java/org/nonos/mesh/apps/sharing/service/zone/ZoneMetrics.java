package org.nonos.mesh.apps.sharing.service.zone;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorStore;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;

/** Counts and sizes. No metric says which zone it concerns. */
final class ZoneMetrics {
    private static final long RECENT_NANOS = TimeUnit.HOURS.toNanos(1);

    private final MeterRegistry registry;
    private final Map<ZoneEvent, Counter> counters = new EnumMap<>(ZoneEvent.class);
    private final Map<ZoneEvent, Long> lastNanos = new ConcurrentHashMap<>();

    ZoneMetrics(MeterRegistry registry) {
        this.registry = registry;
        for (ZoneEvent event : ZoneEvent.values()) {
            counters.put(
                    event,
                    Counter.builder("mesh.gateway.zone.events")
                            .description("What has happened to zones")
                            .tag("event", label(event))
                            .register(registry));
        }
    }

    void count(ZoneEvent event) {
        Objects.requireNonNull(counters.get(event)).increment();
        lastNanos.put(event, System.nanoTime());
    }

    /** Within the last hour. */
    boolean isRecent(ZoneEvent event) {
        Long last = lastNanos.get(event);
        return last != null && System.nanoTime() - last < RECENT_NANOS;
    }

    void watch(NodeRoles roles, ZoneDisk disk) {
        for (ZoneStatus.State state : ZoneStatus.State.values()) {
            Gauge.builder(
                            "mesh.gateway.zones",
                            () -> roles.ownerUpkeep().statuses().count(it -> it.state() == state))
                    .description("Zones that this node owns")
                    .tag("state", label(state))
                    .register(registry);
        }
        Map.<String, Supplier<Number>>of(
                        "own",
                        disk.own()::usedBytes,
                        "mirrored",
                        disk.mirrored()::usedBytes,
                        "cache",
                        disk.cache()::usedBytes)
                .forEach((store, bytes) -> Gauge.builder("mesh.gateway.zone.stored.bytes", bytes)
                        .description("Packs on disk")
                        .tag("store", store)
                        .register(registry));
        MirrorStore mirror = roles.mirror();
        Gauge.builder("mesh.gateway.zone.heads", roles.directory()::size)
                .description("Heads kept as a directory")
                .register(registry);
        Gauge.builder("mesh.gateway.mirror.zones", () -> mirror.ledger().total().zones())
                .description("Zones stored for others")
                .register(registry);
        Gauge.builder(
                        "mesh.gateway.mirror.used.bytes",
                        () -> mirror.ledger().total().bytes())
                .description("Storage promised to others")
                .register(registry);
        Gauge.builder(
                        "mesh.gateway.mirror.quota.bytes",
                        () -> mirror.grants().all().stream()
                                .mapToDouble(Grant::quotaBytes)
                                .sum())
                .description("All quotas together")
                .register(registry);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
