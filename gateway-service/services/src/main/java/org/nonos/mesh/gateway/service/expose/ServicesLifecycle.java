package org.nonos.mesh.gateway.service.expose;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the SOCKS listener when everything that it needs answers. A port that is taken is a finding, not an end, and is
 * tried again until it is free.
 */
final class ServicesLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ServicesLifecycle.class);
    private static final long SWEEP_SECONDS = 2;

    private final ServicesProperties properties;
    private final OnionServices services;
    private final SocksServer socks;
    private final Findings findings;
    private @Nullable ScheduledExecutorService timer;
    private volatile boolean running;

    ServicesLifecycle(ServicesProperties properties, OnionServices services, SocksServer socks, Findings findings) {
        this.properties = properties;
        this.services = services;
        this.socks = socks;
        this.findings = findings;
    }

    @Override
    public void start() {
        ScheduledExecutorService every = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("mesh-gateway-services").daemon(true).factory());
        every.scheduleWithFixedDelay(new PeriodicTask(this::sweep), SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
        timer = every;
        if (properties.socksEnabled()) {
            listen();
        }
        running = true;
    }

    private void sweep() {
        if (properties.socksEnabled() && socks.address().isEmpty()) {
            listen();
        }
        findings.when(
                socks.leadsOutside(),
                Finding.warning(
                        "GATEWAY-SOCKS-OUTSIDE",
                        "A program asked the SOCKS proxy for a name outside the mesh or for a bare IP address within the"
                                + " last ten minutes, and was refused.",
                        "Configure the program to send only names that end in .mesh through the proxy, and to"
                                + " let the proxy resolve them (socks5h://). The node's log shows what was requested."));
        services.maintain();
        findings.when(
                services.hasRefusedDescriptors(),
                Finding.warning(
                        "GATEWAY-DESCRIPTORS-FULL",
                        "The table of other nodes' hidden service records (descriptors) is full. This node has"
                                + " refused one within the last hour, so new hidden services may be unreachable.",
                        "Raise mesh.gateway.service-limits.max-descriptors. During a flood, share through an invited mirror, which needs no descriptor."));
        findings.when(
                services.needsIntroductionPoints(),
                Finding.warning(
                        "GATEWAY-SERVICE-INTRODUCTIONS",
                        "An exposed service has fewer than three introduction points (the relays through which"
                                + " clients contact it), so it may be unreachable.",
                        "Wait until this node knows more nodes. Run mesh peers to check that it is connected."));
    }

    private void listen() {
        Finding taken = Finding.warning(
                "GATEWAY-SOCKS-UNAVAILABLE",
                "The SOCKS port " + properties.socksPort() + " is taken, so no program reaches services in the mesh"
                        + " through this node.",
                "Stop the program that uses the port, and this node will open it within seconds."
                        + " Alternatively, set mesh.gateway.socks-port to a free port, or"
                        + " mesh.gateway.socks-enabled to false.");
        try {
            socks.start();
            LOG.info("SOCKS5 for programs of this machine on {}", socks.address());
            findings.clear(taken.code());
        } catch (IOException e) {
            if (!findings.standing().contains(taken)) {
                LOG.warn("{} {}", taken.sentence(), taken.remedy());
            }
            findings.raise(taken);
        }
    }

    @Override
    public void stop() {
        running = false;
        // Closed, it does not start again by a sweep that is under way.
        socks.close();
        services.close();
        ScheduledExecutorService every = timer;
        if (every != null) {
            every.shutdownNow();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LocalServer.PHASE + 100;
    }
}
