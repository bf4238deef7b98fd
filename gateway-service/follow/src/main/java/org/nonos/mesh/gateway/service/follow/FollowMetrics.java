package org.nonos.mesh.gateway.service.follow;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.nonos.mesh.gateway.follow.FollowStatus;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.follow.Release;

/** Keeps one set of meters for each follow. Metrics need no token, so they carry neither links nor capsule ids. */
public final class FollowMetrics {

    private final FollowTable follows;
    private final MeterRegistry registry;
    private final Map<Tags, List<Meter>> meters = new HashMap<>();

    FollowMetrics(FollowTable follows, MeterRegistry registry) {
        this.follows = follows;
        this.registry = registry;
        refresh();
    }

    /** Adds and removes meters after a follow has begun or ended. */
    public synchronized void refresh() {
        Set<Tags> ended = new HashSet<>(meters.keySet());
        for (FollowStatus status : follows.statuses()) {
            ended.remove(tagsOf(status));
            meters.computeIfAbsent(tagsOf(status), this::register);
        }
        ended.forEach(tags -> Objects.requireNonNull(meters.remove(tags)).forEach(registry::remove));
    }

    private static Tags tagsOf(FollowStatus status) {
        return Tags.of("follow", status.name(), "action", status.state().spec().action());
    }

    private List<Meter> register(Tags tags) {
        return List.of(
                gauge(
                        "mesh.gateway.follow.wanted.revision",
                        "The zone's revision that names the wanted version",
                        tags,
                        it -> it.state().wanted().map(Release::revision).orElse(0L)),
                gauge(
                        "mesh.gateway.follow.running.revision",
                        "The zone's newest revision that named the running version",
                        tags,
                        it -> it.state().running().map(Release::revision).orElse(0L)),
                gauge(
                        "mesh.gateway.follow.failed",
                        "1 if the wanted version is refused or cannot be fetched",
                        tags,
                        it -> it.problem().isPresent() ? 1 : 0),
                gauge(
                        "mesh.gateway.follow.stale",
                        "1 if the label has expired, is gone, or has long been unconfirmed",
                        tags,
                        it -> it.stale() ? 1 : 0),
                gauge(
                        "mesh.gateway.follow.confirmed.age.seconds",
                        "The time since another node confirmed the label",
                        tags,
                        it -> it.ageMillis() / 1_000.0),
                FunctionCounter.builder("mesh.gateway.follow.switches", follows, reading(tags, FollowStatus::switches))
                        .description("Versions that the follow has taken")
                        .tags(tags)
                        .register(registry));
    }

    private Meter gauge(String name, String description, Tags tags, ToDoubleFunction<FollowStatus> value) {
        return Gauge.builder(name, follows, reading(tags, value))
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private static ToDoubleFunction<FollowTable> reading(Tags tags, ToDoubleFunction<FollowStatus> value) {
        return table -> table.statuses().stream()
                .filter(it -> tagsOf(it).equals(tags))
                .mapToDouble(value)
                .sum();
    }
}
