package org.nonos.mesh.apps.releases.service.follow;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowReporter;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Ticks the reports of sites and seeds while the follows run. The last ones go before the relay drains, as they may pass through this node. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ReportLifecycle extends PeriodicLifecycle implements ApplicationListener<ContextClosedEvent> {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(3);

    private final Runnable tick;
    private final Runnable end;

    ReportLifecycle(FollowTable follows, FolderTable folders, FollowReporter reporter) {
        this(
                follows::isDormant,
                () -> reporter.tick(follows.statuses()),
                () -> reporter.end(follows.statuses(), folders.lastReports()),
                Schedulers.boundedElastic());
        follows.onSettled(this::tickSoon);
    }

    ReportLifecycle(BooleanSupplier dormant, Runnable tick, Runnable end, Scheduler scheduler) {
        super(dormant, scheduler, 1);
        this.tick = tick;
        this.end = end;
    }

    @Override
    void tick() {
        tick.run();
    }

    /**
     * Sends the last reports, so that a stopped site does not count as running. This event comes before the layers that carry the reports
     * stop. An unreachable mesh must not hold up the node's end.
     */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        stop();
        try {
            Thread.startVirtualThread(end).join(END_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
