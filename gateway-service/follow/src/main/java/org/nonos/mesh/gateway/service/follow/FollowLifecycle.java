package org.nonos.mesh.gateway.service.follow;

import java.util.Set;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.service.event.EventBus;
import org.nonos.mesh.kit.local.LocalServer;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;

/** Runs the follows while the zones run, and tells them of the manifests that gossip spreads. */
final class FollowLifecycle implements SmartLifecycle {

    /**
     * A manifest that reached this node in any other way must not count. Whoever handed it over could otherwise watch for a reaction, and
     * learn what this node follows.
     */
    private static final Set<String> GOSSIPED = Set.of("capsule-announced", "capsule-published");

    private final FollowTable follows;
    private final EventBus events;
    private Disposable subscription = () -> {};

    FollowLifecycle(FollowTable follows, EventBus events) {
        this.follows = follows;
        this.events = events;
    }

    @Override
    public void start() {
        follows.start();
        subscription = events.since(0)
                .filter(event -> GOSSIPED.contains(event.type()))
                .map(NodeEvent::attributes)
                .subscribe(it -> follows.heardOf(
                        NodeCapsules.series(it.getOrDefault("publisher", ""), it.getOrDefault("name", "")),
                        it.getOrDefault("capsuleId", "")));
    }

    @Override
    public void stop() {
        subscription.dispose();
        follows.stop();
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
