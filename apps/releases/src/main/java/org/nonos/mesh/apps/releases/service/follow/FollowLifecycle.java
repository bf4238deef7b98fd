package org.nonos.mesh.apps.releases.service.follow;

import java.util.concurrent.TimeUnit;
import org.nonos.mesh.apps.hosting.service.runtime.FollowedSites;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.scheduler.Schedulers;

/** Runs the follows while the zones run. */
final class FollowLifecycle implements SmartLifecycle {

    private final FollowTable follows;
    private final FolderTable folders;
    private final FollowedSites sites;
    private Disposable ticks = () -> {};
    private Disposable sweeps = () -> {};

    FollowLifecycle(FollowTable follows, FolderTable folders, FollowedSites sites) {
        this.sites = sites;
        this.folders = folders;
        this.follows = follows;
    }

    @Override
    public void start() {
        follows.start();
        folders.start();
        ticks = Schedulers.boundedElastic()
                .schedulePeriodically(new PeriodicTask(folders::tick), 1, 1, TimeUnit.SECONDS);
        if (!follows.isDormant()) {
            sweeps = Schedulers.boundedElastic()
                    .schedulePeriodically(new PeriodicTask(folders::sweep), 1, 1, TimeUnit.MINUTES);
        }
    }

    @Override
    public void stop() {
        sweeps.dispose();
        ticks.dispose();
        follows.stop();
        folders.stop();
        sites.drain();
    }

    @Override
    public boolean isRunning() {
        return follows.isRunning();
    }

    /** Follows start after the zones, and stop before them. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE + 120;
    }
}
