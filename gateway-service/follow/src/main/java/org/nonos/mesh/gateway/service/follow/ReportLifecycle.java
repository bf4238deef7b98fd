package org.nonos.mesh.gateway.service.follow;

import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.follow.FollowReporter;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.kit.local.LocalServer;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Schedulers;

/** Ticks the reports of sites and seeds while the follows run. */
final class ReportLifecycle implements SmartLifecycle {
    private final FollowTable follows;
    private final FollowReporter reporter;
    private volatile Disposable ticks = Disposables.disposed();

    ReportLifecycle(FollowTable follows, FollowReporter reporter) {
        this.follows = follows;
        this.reporter = reporter;
    }

    @Override
    public void start() {
        if (!follows.isDormant()) {
            ticks = Schedulers.boundedElastic()
                    .schedulePeriodically(() -> reporter.tick(follows.statuses()), 1, 1, TimeUnit.SECONDS);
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

    /** Reports start after the follows, and stop before them. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE + 121;
    }
}
