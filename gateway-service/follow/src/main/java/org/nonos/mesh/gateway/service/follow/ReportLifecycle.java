package org.nonos.mesh.gateway.service.follow;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.gateway.follow.FolderTable;
import org.nonos.mesh.gateway.follow.FollowReporter;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Ticks the reports of sites and seeds while the follows run. */
final class ReportLifecycle implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(3);

    private final BooleanSupplier dormant;
    private final Runnable tick;
    private final Runnable end;
    private final Scheduler scheduler;
    private volatile Disposable ticks = Disposables.disposed();

    ReportLifecycle(FollowTable follows, FolderTable folders, FollowReporter reporter) {
        this(
                follows::isDormant,
                () -> reporter.tick(follows.statuses()),
                () -> reporter.end(follows.statuses(), folders.lastReports()),
                Schedulers.boundedElastic());
        follows.onSettled(() -> {
            if (isRunning()) {
                scheduler.schedule(new PeriodicTask(tick));
            }
        });
    }

    ReportLifecycle(BooleanSupplier dormant, Runnable tick, Runnable end, Scheduler scheduler) {
        this.dormant = dormant;
        this.tick = tick;
        this.end = end;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        if (!dormant.getAsBoolean()) {
            ticks = scheduler.schedulePeriodically(new PeriodicTask(tick), 1, 1, TimeUnit.SECONDS);
        }
    }

    @Override
    public void stop() {
        ticks.dispose();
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

    @Override
    public boolean isRunning() {
        return !ticks.isDisposed();
    }

    /** Reports start after the follows, and stop before them. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE + 121;
    }
}
