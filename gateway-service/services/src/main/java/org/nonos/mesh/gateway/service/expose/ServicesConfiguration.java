package org.nonos.mesh.gateway.service.expose;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.forwarding.GatewayOutside;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.RestoreMark;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.socks.LocalNames;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.gateway.service.socks.StrayRequests;
import org.nonos.mesh.gateway.service.stream.BondedStreams;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import reactor.core.Disposable;

/** Wires exposed services and the SOCKS listener. */
@GatewayFeature
@EnableConfigurationProperties({ServicesProperties.class, DrainProperties.class})
public class ServicesConfiguration {

    /** After the identity: the folder is then locked and checked. */
    @Bean
    ExposeHandler gatewayExposeHandler(
            IdentityCustody gatewayIdentity,
            RestoreMark gatewayRestoreMark,
            OnionServices gatewayOnionServices,
            ServicesProperties properties,
            SecureRandom gatewayRandom) {
        return ExposeHandler.open(
                gatewayIdentity.folder().path(),
                gatewayRestoreMark.isSet(),
                gatewayOnionServices,
                properties.serviceLimits(),
                gatewayRandom);
    }

    @Bean
    RelayDrain gatewayRelayDrain(ForwardingLoop gatewayForwarding, DrainProperties properties) {
        return new RelayDrain(gatewayForwarding, Duration.ofSeconds(properties.drainSeconds()));
    }

    @Bean
    TargetDialer gatewayTargetDialer(ServicesProperties properties) {
        return new TargetDialer(properties.serviceHosts(), InetAddress::getAllByName);
    }

    @Bean
    FindingSource gatewayTargetFindings(TargetDialer dialer, ExposeHandler exposed) {
        return findings -> {
            dialer.report(exposed.stored(), findings);
            findings.when(
                    exposed.all().stream().anyMatch(ExposeHandler.View::suspended),
                    Finding.warning(
                            "GATEWAY-SERVICE-SUSPENDED",
                            "An exposed service has come back with a backup, and is not served until you confirm it.",
                            "Run mesh expose to list the services. Then run mesh expose --confirm ID or mesh expose --remove ID for each."));
        };
    }

    @Bean(destroyMethod = "dispose")
    Disposable gatewayTargetProbes(TargetDialer dialer, ExposeHandler exposed) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("mesh-gateway-targets").factory());
        timer.scheduleWithFixedDelay(new PeriodicTask(() -> dialer.probe(exposed.stored())), 10, 10, TimeUnit.SECONDS);
        return timer::shutdownNow;
    }

    @Bean
    BondedStreams gatewayBondedStreams(
            ServicesProperties properties,
            SecureRandom gatewayRandom,
            Refusals gatewayRefusals,
            MeterRegistry registry) {
        BondedStreams streams = new BondedStreams(properties.streamLimits(), gatewayRandom, gatewayRefusals::count);
        StreamMetrics.register(registry, streams);
        return streams;
    }

    @Bean(destroyMethod = "")
    OnionServices gatewayOnionServices(
            IdentityCustody gatewayIdentity,
            MeshProperties mesh,
            ServicesProperties properties,
            SharedCircuits gatewaySharedCircuits,
            BondedStreams gatewayBondedStreams,
            ForwardingLoop gatewayForwarding,
            LocalChannels channels,
            SecureRandom gatewayRandom,
            Refusals gatewayRefusals,
            TargetDialer gatewayTargetDialer,
            Findings gatewayFindings) {
        return new OnionServices(
                gatewayIdentity.key(),
                mesh.meshRealm().tag(),
                gatewaySharedCircuits,
                gatewayBondedStreams,
                gatewayForwarding.eventLoop(),
                channels,
                properties.serviceLimits(),
                new CoreRunner(gatewayRefusals, gatewayFindings, channels.clock()),
                gatewayTargetDialer,
                gatewayRandom);
    }

    @Bean(destroyMethod = "")
    SocksServer gatewaySocks(
            RealmService gatewayRealm,
            Optional<LocalNames> localNames,
            ExposeHandler exposed,
            ServicesProperties properties,
            SharedCircuits gatewaySharedCircuits,
            OnionServices gatewayOnionServices,
            BondedStreams gatewayBondedStreams,
            ForwardingLoop gatewayForwarding,
            Refusals gatewayRefusals) {
        return new SocksServer(
                properties.socksPort(),
                properties.socksClients(),
                properties.serviceLimits(),
                new MeshReach(
                        gatewaySharedCircuits,
                        gatewayOnionServices,
                        gatewayBondedStreams,
                        exposed,
                        gatewayRealm::isChanging),
                localNames,
                gatewayForwarding.eventLoop(),
                gatewayRefusals::count,
                new StrayRequests(System::currentTimeMillis, LoggerFactory.getLogger(SocksServer.class)::warn));
    }

    @Bean
    ServicesLifecycle gatewayServicesLifecycle(
            ServicesProperties properties,
            GatewayOutside gatewayOutside,
            ExposeHandler gatewayExposeHandler,
            OnionServices gatewayOnionServices,
            SocksServer gatewaySocks,
            Findings gatewayFindings,
            MeterRegistry registry) {
        gatewayOutside.connect(gatewayExposeHandler);
        Gauge.builder(
                        "mesh.gateway.services",
                        gatewayExposeHandler,
                        handler -> handler.all().size())
                .description("Services that this node exposes")
                .register(registry);
        Gauge.builder("mesh.gateway.services.connections", gatewayExposeHandler, ExposeHandler::connections)
                .description("Streams of far nodes joined with local services")
                .register(registry);
        Gauge.builder("mesh.gateway.socks.connections", gatewaySocks, SocksServer::connections)
                .description("Local programs' connections to the SOCKS listener")
                .register(registry);
        FunctionCounter.builder("mesh.gateway.socks.requests", gatewaySocks, SocksServer::requests)
                .description("Destinations asked for through SOCKS")
                .register(registry);
        Gauge.builder("mesh.gateway.descriptors", gatewayOnionServices, OnionServices::descriptorsKept)
                .description("Descriptors of others' services kept here")
                .register(registry);
        Gauge.builder("mesh.gateway.introductions", gatewayOnionServices, OnionServices::servicesIntroduced)
                .description("Services for which this node is an introduction point")
                .register(registry);
        Gauge.builder("mesh.gateway.rendezvous", gatewayOnionServices, OnionServices::rendezvous)
                .description("Clients that wait for their service at this node, or are joined with it")
                .register(registry);
        return new ServicesLifecycle(properties, gatewayOnionServices, gatewaySocks, gatewayFindings);
    }
}
