package org.nonos.mesh.apps.releases.service.follow;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/** Repeats a task while the zones and follows run, unless the follows are dormant. */
abstract class PeriodicLifecycle implements SmartLifecycle {

    private final BooleanSupplier dormant;
    private final Scheduler scheduler;
    private final long periodSeconds;
    private volatile Disposable ticks = Disposables.disposed();

    PeriodicLifecycle(BooleanSupplier dormant, Scheduler scheduler, long periodSeconds) {
        this.dormant = dormant;
        this.scheduler = scheduler;
        this.periodSeconds = periodSeconds;
    }

    abstract void tick();

    /** Runs the task once more, without waiting for the period to end. */
    void tickSoon() {
        if (isRunning()) {
            scheduler.schedule(new PeriodicTask(this::tick));
        }
    }

    @Override
    public void start() {
        if (!dormant.getAsBoolean()) {
            ticks = scheduler.schedulePeriodically(
                    new PeriodicTask(this::tick), periodSeconds, periodSeconds, TimeUnit.SECONDS);
        }
    }

    @Override
    public void stop() {
        ticks.dispose();
    }

    @Override
    public boolean isRunning() {
        return !ticks.isDisposed();
    }

    /** The task starts after the zones and follows, and stops before them. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE + 121;
    }
}
