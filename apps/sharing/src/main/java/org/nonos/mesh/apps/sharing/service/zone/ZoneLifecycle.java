package org.nonos.mesh.apps.sharing.service.zone;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.context.SmartLifecycle;

/** Ticks the roles once the other layers answer, and tells discovery whether this node is an open mirror. */
final class ZoneLifecycle implements SmartLifecycle {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** Discovery forgets it when it restarts. */
    private static final int TICKS_PER_ADVERTISEMENT = 60;

    private final NodeRoles roles;
    private final LabelledCapsules capsules;
    private final ZoneThreads threads;
    private final LocalChannels channels;
    private volatile boolean running;
    private boolean advertised;
    private int ticksUntilAdvertisement;

    ZoneLifecycle(NodeRoles roles, LabelledCapsules capsules, ZoneThreads threads, LocalChannels channels) {
        this.roles = roles;
        this.capsules = capsules;
        this.threads = threads;
        this.channels = channels;
    }

    @Override
    public void start() {
        running = true;
        roles.ownerUpkeep().start();
        threads.repeat(roles::tick, TICK);
        threads.repeat(capsules::tick, TICK);
        threads.repeat(this::advertise, TICK);
    }

    private void advertise() {
        boolean open = roles.mirror().grants().open().quotaBytes() > 0;
        if (open != advertised || --ticksUntilAdvertisement < 0) {
            try {
                DiscoveryGrpc.newBlockingStub(channels.to(Layer.DISCOVERY))
                        .withDeadlineAfter(LayerCalls.PATIENT)
                        .advertise(SelfFacts.newBuilder().setOpenMirror(open).build());
                advertised = open;
                ticksUntilAdvertisement = TICKS_PER_ADVERTISEMENT;
            } catch (StatusRuntimeException e) {
                ticksUntilAdvertisement = 0;
            }
        }
    }

    @Override
    public void stop() {
        running = false;
        threads.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** After hidden services. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE + 110;
    }
}
