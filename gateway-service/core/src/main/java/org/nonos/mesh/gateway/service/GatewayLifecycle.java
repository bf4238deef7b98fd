package org.nonos.mesh.gateway.service;

import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.beacon.BeaconSockets;
import org.nonos.mesh.gateway.service.event.EventBus;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.member.ReplicaScale;
import org.nonos.mesh.gateway.service.network.NetworkWatch;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Starts the gateway's sockets before the local API answers, and closes them after it has stopped. */
final class GatewayLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayLifecycle.class);
    private static final long QUALITY_SECONDS = 5;
    private static final long SWEEP_SECONDS = 2;

    private final PortCheck ports;
    private final SharedCircuits circuits;
    private final Links links;
    private final LinkFanout fanout;
    private final ForwardingLoop loop;
    private final Attachments attachments;
    private final @Nullable BeaconSockets beacons;
    private final NetworkWatch network;
    private final EventBus events;
    private final LongSupplier clock;
    private final ReplicaScale scale;
    private @Nullable ScheduledExecutorService timer;
    private volatile boolean running;

    GatewayLifecycle(
            PortCheck ports,
            SharedCircuits circuits,
            Links links,
            LinkFanout fanout,
            ForwardingLoop loop,
            Attachments attachments,
            @Nullable BeaconSockets beacons,
            NetworkWatch network,
            EventBus events,
            LongSupplier clock,
            ReplicaScale scale) {
        this.scale = scale;
        this.network = network;
        this.ports = ports;
        this.circuits = circuits;
        this.links = links;
        this.fanout = fanout;
        this.loop = loop;
        this.attachments = attachments;
        this.beacons = beacons;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public void start() {
        ports.run();
        fanout.add(loop);
        fanout.add(attachments);
        fanout.add(new LinkEvents());
        loop.start();
        links.start();
        if (beacons != null) {
            beacons.start();
        }
        // The look at the pulses may hold one of the threads for seconds.
        ScheduledExecutorService every = Executors.newScheduledThreadPool(
                2, Thread.ofPlatform().name("mesh-gateway-quality").daemon(true).factory());
        every.scheduleAtFixedRate(
                new PeriodicTask(() -> attachments.quality(links)), QUALITY_SECONDS, QUALITY_SECONDS, TimeUnit.SECONDS);
        every.scheduleWithFixedDelay(new PeriodicTask(circuits::sweep), SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
        every.scheduleWithFixedDelay(new PeriodicTask(() -> attachments.checkPulses(links)), 1, 1, TimeUnit.SECONDS);
        network.start();
        every.scheduleWithFixedDelay(
                new PeriodicTask(network::look), 0, NetworkWatch.LOOK_MILLIS, TimeUnit.MILLISECONDS);
        timer = every;
        running = true;
        LOG.info(
                "node {} listens on {}",
                links.self().onionAddress().text(),
                links.isHidden() ? "its overlay only" : String.join(", ", links.endpoints()));
    }

    /** Tells the operator's page of links. */
    private final class LinkEvents implements LinkListener {

        @Override
        public void linkUp(Link link) {
            events.publish(
                    "link-up",
                    clock.getAsLong(),
                    Map.of(
                            "peer", link.peer().onionAddress().text(),
                            "direction", link.inbound() ? "in" : "out",
                            "postQuantum", String.valueOf(link.postQuantum())));
        }

        @Override
        public void linkDown(Link link, LinkEnd reason) {
            events.publish(
                    "link-down",
                    clock.getAsLong(),
                    Map.of("peer", link.peer().onionAddress().text(), "reason", reason.code()));
        }
    }

    @Override
    public void stop() {
        running = false;
        ScheduledExecutorService every = timer;
        if (every != null) {
            every.shutdownNow();
        }
        if (beacons != null) {
            beacons.close();
        }
        network.close();
        links.close(scale.isScaledAway() ? Goodbye.RETIRING : Goodbye.STOPPING);
        loop.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LocalServer.PHASE - 100;
    }
}
