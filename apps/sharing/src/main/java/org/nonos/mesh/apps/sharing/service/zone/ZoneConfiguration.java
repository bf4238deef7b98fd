package org.nonos.mesh.apps.sharing.service.zone;

import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.Repairs;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.forwarding.GatewayOutside;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.key.RestoreMark;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.traffic.MonthlyTraffic;
import org.nonos.mesh.gateway.traffic.TrafficStage;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires sharing, reading and mirroring. */
@GatewayFeature
@EnableConfigurationProperties(ZoneProperties.class)
public class ZoneConfiguration {

    @Bean
    ZoneThreads gatewayZoneThreads() {
        return new ZoneThreads();
    }

    @Bean
    ZoneMetrics gatewayZoneMetrics(MeterRegistry registry) {
        return new ZoneMetrics(registry);
    }

    @Bean
    ZoneContext gatewayZoneContext(
            IdentityCustody identity,
            MeshProperties mesh,
            LocalChannels channels,
            SecureRandom gatewayRandom,
            ZoneThreads threads,
            ZoneMetrics metrics) {
        LongSupplier steady = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        return new ZoneContext(
                identity.key(),
                mesh.meshRealm(),
                channels.clock(),
                steady,
                gatewayRandom,
                threads,
                metrics::count,
                channels.clock().check(),
                new Repairs());
    }

    @Bean
    ZoneDisk gatewayZoneDisk(
            IdentityCustody identity, ZoneProperties properties, SecureRandom gatewayRandom, ZoneMetrics metrics) {
        return fromDisk(() -> ZoneDisk.open(
                identity.folder().path(),
                identity.key(),
                properties.quotaBytes(),
                properties.cacheBytes(),
                gatewayRandom,
                () -> metrics.count(ZoneEvent.CHUNK_DAMAGED)));
    }

    @Bean
    RingSource gatewayZoneRings(LocalChannels channels, MeshProperties mesh) {
        return new RingSource(channels, mesh.meshRealm());
    }

    @Bean
    ContactDialer gatewayContactDialer(Links links, PinStore pins, RingSource rings, ZoneThreads threads) {
        return new ContactDialer(links, pins.table(), rings, threads);
    }

    @Bean
    KnownContacts gatewayKnownContacts(
            Links links,
            HybridIdentity identity,
            LayerCalls layers,
            InvitationFilter invitations,
            MeshProperties mesh) {
        return new KnownContacts(links, identity, layers, invitations, NodeFacts.tagOf(mesh.meshRealm()));
    }

    @Bean
    CircuitNetwork gatewayZoneNetwork(
            SharedCircuits circuits,
            OnionServices hidden,
            RingSource rings,
            ContactDialer dialer,
            ZoneThreads threads,
            IdentityCustody identity) {
        return new CircuitNetwork(
                circuits, hidden, rings, dialer, threads.timer, identity.key().deriveSecret("zone-vanguards"));
    }

    @Bean
    NodeRoles gatewayZoneRoles(
            ZoneContext context,
            CircuitNetwork network,
            OnionServices hidden,
            Links links,
            ZoneDisk disk,
            ZoneProperties properties,
            GatewayOutside outside,
            MonthlyTraffic traffic,
            RestoreMark restored,
            Environment environment) {
        NodeRoles roles = fromDisk(() -> NodeRoles.open(
                context,
                network,
                new OnionHosting(hidden, network, links),
                disk.storage(),
                properties.limits(MeteredDefaults.isMetered(environment))));
        if (restored.isSet()) {
            roles.mirror().grants().suspendAll();
        }
        traffic.subscribe(stage -> roles.mirrorUpkeep().saveTraffic(stage.isAtLeast(TrafficStage.SAVING)));
        network.connect(roles);
        outside.connect(network);
        return roles;
    }

    @Bean
    LabelledCapsules gatewayLabelledCapsules(
            ZoneContext context, CircuitNetwork network, NodeRoles roles, LayerCalls layers) {
        return new LabelledCapsules(context, network, roles.owned(), new StateCopies(layers, context.self()));
    }

    @Bean
    OwnerService gatewayZoneOwner(NodeRoles roles, LabelledCapsules capsules) {
        return new OwnerService(roles, capsules);
    }

    @Bean
    ReaderService gatewayZoneReader(NodeRoles roles) {
        return new ReaderService(roles);
    }

    @Bean
    MirrorService gatewayZoneMirror(NodeRoles roles) {
        return new MirrorService(roles);
    }

    @Bean
    ZoneFindings gatewayZoneFindings(NodeRoles roles, LabelledCapsules capsules, ZoneDisk disk, ZoneMetrics metrics) {
        metrics.watch(roles, disk);
        return new ZoneFindings(roles, capsules, disk, metrics);
    }

    @Bean
    ZoneLifecycle gatewayZoneLifecycle(
            NodeRoles roles, LabelledCapsules capsules, ZoneThreads threads, LocalChannels channels) {
        return new ZoneLifecycle(roles, capsules, threads, channels);
    }

    /** Turns a failure to open stored data into an error that stops the start and tells the operator why. */
    public static <T> T fromDisk(Supplier<T> opening) {
        try {
            return opening.get();
        } catch (ZoneFailure e) {
            throw new OperatorError("data-folder-unusable", e.sentence(), e);
        }
    }
}
