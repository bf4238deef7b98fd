package org.nonos.mesh.apps.releases.service.follow;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.rollout.follow.LabelName;
import reactor.core.scheduler.Schedulers;

/** Has the outcomes of this node's own labels refreshed, and shows those on which servers have reported as gauges. */
final class RolloutMetrics extends PeriodicLifecycle {

    private static final long TICK_SECONDS = 5;

    /** The labels that have failed or lag come first. */
    private static final int MAX_LABELS = 256;

    private record Current(LabelName name, Revision revision) {}

    private final RolloutOutcomes outcomes;
    private final ReleaseService releases;
    private final LongSupplier wallClock;
    private final MultiGauge failed;
    private final MultiGauge pending;

    RolloutMetrics(
            RolloutOutcomes outcomes,
            ReleaseService releases,
            BooleanSupplier dormant,
            MeterRegistry registry,
            LongSupplier wallClock) {
        super(dormant, Schedulers.boundedElastic(), TICK_SECONDS);
        this.outcomes = outcomes;
        this.releases = releases;
        this.wallClock = wallClock;
        this.failed = MultiGauge.builder("mesh.gateway.rollout.failed")
                .description("1 if the release of one of this node's labels has failed on a server")
                .register(registry);
        this.pending = MultiGauge.builder("mesh.gateway.rollout.pending.seconds")
                .description("The age of a release that has not yet reached all reporting servers")
                .register(registry);
    }

    @Override
    void tick() {
        outcomes.tick();
        List<Current> reported = releases.names().stream()
                .flatMap(name -> releases.current(name).map(it -> new Current(name, it)).stream())
                .filter(it -> it.revision().outcome() != Revision.Outcome.UNKNOWN)
                .sorted(Comparator.comparing(it -> it.revision().outcome() == Revision.Outcome.COMPLETE))
                .limit(MAX_LABELS)
                .toList();
        show(failed, reported, it -> it.outcome().hasFailed() ? 1 : 0);
        show(
                pending,
                reported,
                it -> it.outcome() == Revision.Outcome.PENDING
                        ? Math.max(0, wallClock.getAsLong() - it.atMillis()) / 1_000.0
                        : 0);
    }

    private static void show(MultiGauge gauge, List<Current> labels, ToDoubleFunction<Revision> value) {
        gauge.register(
                labels.stream()
                        .<MultiGauge.Row<?>>map(it -> MultiGauge.Row.of(
                                Tags.of("label", it.name().text()), value.applyAsDouble(it.revision())))
                        .toList(),
                true);
    }
}
