package org.nonos.mesh.apps.releases.service.follow;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowedVersionJson;

/**
 * Keeps one set of meters for each follow. Metrics need no token, so they carry neither links, paths nor capsule ids. Folders that follow
 * the same label share their meters, which then show the worst of them.
 */
public final class FollowMetrics {
    private final FollowList follows;
    private final MeterRegistry registry;
    private final LongSupplier wallClock;
    private final Map<Tags, List<Meter>> meters = new HashMap<>();
    /** A scrape reads many meters, so they share one listing for a moment. */
    private final AtomicReference<Listing> listing = new AtomicReference<>();

    private record Listing(Map<Tags, List<FollowJson>> byTags, long atNanos) {}

    FollowMetrics(FollowList follows, MeterRegistry registry, LongSupplier wallClock) {
        this.follows = follows;
        this.registry = registry;
        this.wallClock = wallClock;
        refresh();
    }

    /** Adds and removes meters after a follow has begun or ended. */
    public synchronized void refresh() {
        Set<Tags> present = list().byTags().keySet();
        present.forEach(tags -> meters.computeIfAbsent(tags, this::register));
        for (Tags tags : Set.copyOf(meters.keySet())) {
            if (!present.contains(tags)) {
                Objects.requireNonNull(meters.remove(tags)).forEach(registry::remove);
            }
        }
    }

    private Listing list() {
        Listing now = new Listing(
                follows.all().stream()
                        .collect(Collectors.groupingBy(it -> Tags.of("follow", it.name(), "action", it.action()))),
                System.nanoTime());
        listing.set(now);
        return now;
    }

    private DoubleStream values(Tags tags, ToDoubleFunction<FollowJson> value) {
        Listing last = listing.get();
        return (last == null || System.nanoTime() - last.atNanos() > TimeUnit.MILLISECONDS.toNanos(10) ? list() : last)
                .byTags().getOrDefault(tags, List.of()).stream().mapToDouble(value);
    }

    private List<Meter> register(Tags tags) {
        long registeredAtMillis = wallClock.getAsLong();
        return List.of(
                highest(
                        "mesh.gateway.follow.wanted.revision",
                        "The zone's revision that names the wanted version",
                        tags,
                        it -> revision(it.wanted())),
                lowest(
                        "mesh.gateway.follow.running.revision",
                        "The zone's newest revision that named the running version",
                        tags,
                        it -> revision(it.running())),
                highest(
                        "mesh.gateway.follow.failed",
                        "1 if the wanted version is refused or cannot be fetched",
                        tags,
                        it -> it.problem() != null ? 1 : 0),
                highest(
                        "mesh.gateway.follow.stale",
                        "1 if the label has expired, is gone, or has long been unconfirmed",
                        tags,
                        it -> it.stale() ? 1 : 0),
                highest(
                        "mesh.gateway.follow.confirmed.age.seconds",
                        "The time since another node confirmed the label",
                        tags,
                        it -> Math.max(
                                        0,
                                        wallClock.getAsLong()
                                                - (it.confirmedAtMillis() == 0
                                                        ? registeredAtMillis
                                                        : it.confirmedAtMillis()))
                                / 1_000.0),
                highest(
                        "mesh.gateway.follow.behind.seconds",
                        "The time since a newer version became due",
                        tags,
                        it -> FollowFindings.behindMillis(it, wallClock.getAsLong()) / 1_000.0),
                highest(
                        "mesh.gateway.follow.expiring",
                        "1 if the label expires soon because its publisher has not renewed it",
                        tags,
                        it -> it.expiresSoon() ? 1 : 0),
                lowest(
                        "mesh.gateway.follow.expiry.timestamp.seconds",
                        "The time at which the label expires",
                        tags,
                        it -> it.expiresAtMillis() / 1_000.0),
                lowest(
                        "mesh.gateway.follow.proof.required",
                        "1 if each version needs a proof",
                        tags,
                        it -> it.require().isEmpty() ? 0 : 1),
                FunctionCounter.builder(
                                "mesh.gateway.follow.switches",
                                this,
                                it -> it.values(tags, FollowJson::switches).sum())
                        .description("Versions that the follow has taken")
                        .tags(tags)
                        .register(registry));
    }

    private static long revision(@Nullable FollowedVersionJson version) {
        return version == null ? 0 : version.revision();
    }

    private Meter highest(String name, String description, Tags tags, ToDoubleFunction<FollowJson> value) {
        return gauge(name, description, tags, it -> it.values(tags, value).max().orElse(0));
    }

    private Meter lowest(String name, String description, Tags tags, ToDoubleFunction<FollowJson> value) {
        return gauge(name, description, tags, it -> it.values(tags, value).min().orElse(0));
    }

    private Meter gauge(String name, String description, Tags tags, ToDoubleFunction<FollowMetrics> value) {
        return Gauge.builder(name, this, value)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
