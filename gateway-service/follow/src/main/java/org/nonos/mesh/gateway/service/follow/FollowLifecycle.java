package org.nonos.mesh.gateway.service.follow;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.service.event.EventBus;
import org.nonos.mesh.gateway.service.runtime.FollowedSites;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.zone.rollout.Release;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.scheduler.Schedulers;

/** Runs the follows while the zones run, and tells them of the manifests that gossip spreads. */
final class FollowLifecycle implements SmartLifecycle {

    /**
     * A manifest that reached this node in any other way must not count. Whoever handed it over could otherwise watch for a reaction, and
     * learn what this node follows.
     */
    private static final Set<String> GOSSIPED = Set.of("capsule-announced", "capsule-published");

    private final FollowTable follows;
    private final FolderFollows folders;
    private final EventBus events;
    private final FollowedSites sites;
    private Disposable ticks = () -> {};
    private Disposable sweeps = () -> {};
    private Disposable subscription = () -> {};

    FollowLifecycle(FollowTable follows, FolderFollows folders, EventBus events, FollowedSites sites) {
        this.sites = sites;
        this.folders = folders;
        this.follows = follows;
        this.events = events;
    }

    @Override
    public void start() {
        follows.start();
        folders.table.start();
        ticks = Schedulers.boundedElastic()
                .schedulePeriodically(new PeriodicTask(folders.table::tick), 1, 1, TimeUnit.SECONDS);
        if (!follows.isDormant()) {
            sweeps = Schedulers.boundedElastic()
                    .schedulePeriodically(new PeriodicTask(folders::sweep), 1, 1, TimeUnit.MINUTES);
        }
        subscription = events.since(0)
                .filter(event -> GOSSIPED.contains(event.type()))
                .map(NodeEvent::attributes)
                .subscribe(it -> follows.heardOf(
                        Release.Details.series(it.getOrDefault("publisher", ""), it.getOrDefault("name", "")),
                        it.getOrDefault("capsuleId", "")));
    }

    @Override
    public void stop() {
        subscription.dispose();
        sweeps.dispose();
        ticks.dispose();
        follows.stop();
        folders.table.stop();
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
