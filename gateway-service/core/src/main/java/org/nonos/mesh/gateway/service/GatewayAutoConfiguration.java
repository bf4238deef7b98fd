package org.nonos.mesh.gateway.service;

import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.event.EventCore;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.forwarding.PaddingWish;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.gateway.service.attach.AttachmentHandler.GatewayParts;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.attach.CircuitConversations;
import org.nonos.mesh.gateway.service.attach.GatewayGrpcService;
import org.nonos.mesh.gateway.service.attach.IdentityView;
import org.nonos.mesh.gateway.service.attach.KeyService;
import org.nonos.mesh.gateway.service.beacon.BeaconSockets;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.LayerStatuses;
import org.nonos.mesh.gateway.service.event.EventBus;
import org.nonos.mesh.gateway.service.event.EventConfiguration;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.feature.HiddenMode;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.forwarding.GatewayOutside;
import org.nonos.mesh.gateway.service.forwarding.OpenedStream;
import org.nonos.mesh.gateway.service.forwarding.RoutingHandler;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.key.RestoreMark;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.LinkSettings;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.member.ReplicaProperties;
import org.nonos.mesh.gateway.service.member.ReplicaScale;
import org.nonos.mesh.gateway.service.migration.GatewayMigrations;
import org.nonos.mesh.gateway.service.network.ClockService;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.gateway.service.network.NetworkWatch;
import org.nonos.mesh.gateway.service.realm.RealmConfiguration;
import org.nonos.mesh.gateway.service.realm.RealmKeyFile;
import org.nonos.mesh.gateway.service.traffic.MonthlyTraffic;
import org.nonos.mesh.gateway.traffic.TrafficStage;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.nonos.mesh.kit.boot.RealmSpelling;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.layer.Layer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;

/** Wires the gateway's core: keys, links and forwarding. Features add themselves; see {@link GatewayFeature}. */
@AutoConfiguration(afterName = "org.nonos.mesh.kit.boot.KitAutoConfiguration")
@ConditionalOnBooleanProperty(name = "mesh.gateway.enabled", matchIfMissing = true)
@EnableConfigurationProperties({GatewayProperties.class, ReplicaProperties.class})
@Import(EventConfiguration.class)
public class GatewayAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayAutoConfiguration.class);

    @Bean
    SecureRandom gatewayRandom() {
        return new SecureRandom();
    }

    @Bean
    Findings gatewayFindings() {
        return new Findings();
    }

    @Bean
    Refusals gatewayRefusals(MeterRegistry registry) {
        return new Refusals(registry, Layer.GATEWAY.id());
    }

    @Bean
    RealmGate gatewayGate(MeshProperties mesh, SecureRandom gatewayRandom) {
        return new RealmGate(
                mesh.meshRealm(),
                RealmKeyFile.atStart(mesh),
                gatewayRandom,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** It depends on the gate, so that an unusable key file stops the start before the folder is touched. */
    @Bean(destroyMethod = "close")
    IdentityCustody gatewayIdentity(
            RealmGate gatewayGate,
            MeshProperties mesh,
            GatewayProperties properties,
            HiddenMode hidden,
            List<FeatureSettings> features,
            List<GatewayMigrations> migrations,
            Environment settings,
            SecureRandom gatewayRandom,
            Findings gatewayFindings) {
        hidden.check(mesh.folder(Layer.GATEWAY));
        RealmSpelling.record(settings);
        gatewayFindings.when(RealmSpelling.isKept(settings), GatewayStatus.keptRealm(mesh.meshRealm()));
        IdentityCustody custody = IdentityCustody.open(
                mesh.folder(Layer.GATEWAY),
                properties.passphraseFile(),
                gatewayRandom,
                GatewayMigrations.inOrder(migrations));
        hidden.mark(custody.folder().path());
        RealmKeyFile.mark(mesh);
        BackupRulesFile.write(custody.folder().path(), features);
        GatewayStatus.raiseStanding(properties, custody.passphraseBesideKey(), gatewayFindings);
        return custody;
    }

    @Bean
    @Fallback
    HiddenMode gatewayNotHidden() {
        return () -> false;
    }

    @Bean
    @Fallback
    InvitationFilter gatewayPlainInvitations() {
        return new InvitationFilter() {};
    }

    /** Wraps the filter of a feature, or the plain one. */
    @Bean
    @Primary
    InvitationFilter gatewayInvitations(
            HybridIdentity gatewayHybridIdentity,
            PinStore gatewayPins,
            Links gatewayLinks,
            MappingService gatewayMappings,
            LayerCalls layers,
            InvitationFilter next) {
        return new MappingInvitations(
                gatewayMappings,
                layers,
                new PinningInvitations(gatewayHybridIdentity, gatewayPins, gatewayLinks, next));
    }

    @Bean
    PinStore gatewayPins(IdentityCustody gatewayIdentity) {
        return new PinStore(gatewayIdentity.folder().path());
    }

    @Bean
    HybridIdentity gatewayHybridIdentity(
            Environment settings, IdentityCustody gatewayIdentity, PinStore gatewayPins, SecureRandom gatewayRandom) {
        return new HybridIdentity(
                gatewayIdentity.key(),
                new PostQuantumSigner(gatewayIdentity.key(), gatewayRandom),
                gatewayPins.table(),
                !RealmConfiguration.isGuest(settings));
    }

    @Bean
    LayerCalls gatewayLayerCalls(LocalChannels channels, Attachments gatewayAttachments) {
        return new LayerCalls(channels, gatewayAttachments::isAttached);
    }

    @Bean
    EventCore.Surroundings gatewayEventSurroundings(
            RealmGate gatewayGate, Attachments gatewayAttachments, IdentityCustody gatewayIdentity) {
        return new EventCore.Surroundings(
                gatewayGate::isClosed,
                gatewayAttachments::isSavingTraffic,
                () -> DiskBudget.of(gatewayIdentity.folder().path()) != DiskBudget.AMPLE);
    }

    @Bean
    RestoreMark gatewayRestoreMark(IdentityCustody gatewayIdentity) {
        return RestoreMark.in(gatewayIdentity.folder().path());
    }

    @Bean
    LinkFanout gatewayLinkFanout() {
        return new LinkFanout();
    }

    @Bean(destroyMethod = "")
    Links gatewayLinks(
            RealmGate gatewayGate,
            GatewayProperties properties,
            HybridIdentity gatewayHybridIdentity,
            SecureRandom gatewayRandom,
            Refusals gatewayRefusals,
            HiddenMode hidden,
            LinkFanout gatewayLinkFanout,
            Environment environment) {
        LinkSettings settings = properties.linkSettings().withMetered(MeteredDefaults.isMetered(environment));
        return new Links(
                hidden.isOn() ? settings.hiding() : settings,
                properties.limits(),
                gatewayGate,
                gatewayHybridIdentity,
                gatewayRandom,
                System::currentTimeMillis,
                gatewayRefusals::count,
                gatewayLinkFanout);
    }

    @Bean
    Attachments gatewayAttachments(Refusals gatewayRefusals, LocalChannels channels) {
        return new Attachments(gatewayRefusals::count, channels::reconnect);
    }

    @Bean
    BanStore gatewayBans(IdentityCustody gatewayIdentity, Links gatewayLinks, Attachments gatewayAttachments) {
        return new BanStore(
                gatewayIdentity.folder().path(), gatewayLinks, all -> gatewayAttachments.banned(all, gatewayLinks));
    }

    @Bean
    PeerNames gatewayPeerNames(IdentityCustody gatewayIdentity) {
        return new PeerNames(gatewayIdentity.folder().path());
    }

    @Bean
    GatewayOutside gatewayOutside(Links gatewayLinks, LocalChannels channels, Attachments gatewayAttachments) {
        return new GatewayOutside(gatewayLinks, channels, gatewayAttachments::counted, gatewayAttachments::hasFailed);
    }

    @Bean(destroyMethod = "")
    ForwardingLoop gatewayForwarding(
            MeshProperties mesh,
            GatewayProperties properties,
            IdentityCustody gatewayIdentity,
            SecureRandom gatewayRandom,
            Links gatewayLinks,
            Refusals gatewayRefusals,
            GatewayOutside gatewayOutside,
            Attachments gatewayAttachments,
            LocalChannels channels) {
        if (!RelayCryptography.isAccelerated()) {
            LOG.warn("This JVM does not allow access to its fast GHASH implementation, so relaying needs many"
                    + " times more processor time. Start it with"
                    + " --add-opens=java.base/com.sun.crypto.provider=ALL-UNNAMED, or with java -jar.");
        }
        ForwardingCore core = new ForwardingCore(
                gatewayIdentity.key().nodeId(),
                properties.limits(),
                PaddingWish.of(properties.linkPadding(), gatewayLinks.gate().isClosed()),
                RelayCryptography.production(),
                mesh.cycles(),
                gatewayLinks.arena(),
                gatewayRandom);
        ForwardingLoop loop = new ForwardingLoop(
                core, gatewayLinks.executor(), channels.clock(), gatewayRefusals::count, gatewayOutside);
        gatewayOutside.connect(loop);
        gatewayAttachments.connect(loop::submit);
        return loop;
    }

    @Bean
    MonthlyTraffic gatewayMonthlyTraffic(
            GatewayProperties properties,
            IdentityCustody gatewayIdentity,
            Links gatewayLinks,
            ForwardingLoop gatewayForwarding,
            Attachments gatewayAttachments,
            MeterRegistry registry) {
        MonthlyTraffic traffic = MonthlyTraffic.start(
                properties.trafficPlan(),
                gatewayLinks.meter(),
                gatewayIdentity.folder().path(),
                registry);
        traffic.subscribe(stage -> {
            gatewayAttachments.saveTraffic(stage.isAtLeast(TrafficStage.SAVING), gatewayLinks);
            gatewayForwarding.submit(new ForwardingInput.Relaying(!stage.isAtLeast(TrafficStage.REFUSING)));
            gatewayLinks.suspend(stage == TrafficStage.EXHAUSTED);
            if (stage == TrafficStage.NORMAL) {
                // A new period has begun. The layers dial their peers at once, as they do on a new network.
                gatewayAttachments.moved(gatewayLinks);
            }
        });
        return traffic;
    }

    @Bean
    SharedCircuits gatewaySharedCircuits(
            ForwardingLoop gatewayForwarding, LocalChannels channels, GatewayProperties properties) {
        return new SharedCircuits(
                gatewayForwarding,
                channels,
                properties.serviceLimits(),
                properties.limits().maxStreamsPerCircuit(),
                channels.clock());
    }

    @Bean
    CircuitConversations gatewayConversations(
            SharedCircuits gatewaySharedCircuits, Attachments gatewayAttachments, GatewayOutside gatewayOutside) {
        CircuitConversations conversations = new CircuitConversations(gatewaySharedCircuits, gatewayAttachments);
        gatewayOutside.connect(service -> service.equals(CircuitConversations.SERVICE) ? conversations::accept : null);
        return conversations;
    }

    @Bean
    RoutingHandler gatewayRoutingLines(ForwardingLoop gatewayForwarding, GatewayOutside gatewayOutside) {
        RoutingHandler lines = new RoutingHandler(gatewayForwarding::submit);
        gatewayOutside.connect(lines);
        return lines;
    }

    @Bean
    GatewaySockets gatewaySockets(
            RealmGate gatewayGate,
            GatewayProperties properties,
            HiddenMode hidden,
            Attachments gatewayAttachments,
            Refusals gatewayRefusals) {
        return new GatewaySockets(
                properties.beaconEnabled() && !hidden.isOn()
                        ? new BeaconSockets(
                                properties.beaconSettings(),
                                properties.limits(),
                                gatewayGate,
                                System::currentTimeMillis,
                                gatewayRefusals::count,
                                gatewayAttachments::datagram)
                        : null);
    }

    /** Beacons may be switched off, and a bean may not be null. */
    record GatewaySockets(@Nullable BeaconSockets beacons) {}

    /** Its name is that of the contributor in the readiness group. */
    @Bean
    LayersHealth layers(Attachments gatewayAttachments, RoutingHandler gatewayRoutingLines, LayerCalls calls) {
        return new LayersHealth(
                layer -> gatewayAttachments.isAttached(layer)
                        && (layer != Layer.ROUTING || gatewayRoutingLines.isAttached()),
                layer -> LayerStatuses.ask(calls, layer, LayerCalls.QUICK));
    }

    @Bean
    GatewayStatus gatewayStatus(
            Links gatewayLinks,
            Attachments gatewayAttachments,
            RoutingHandler gatewayRoutingLines,
            ForwardingLoop gatewayForwarding,
            GatewaySockets gatewaySockets,
            Findings gatewayFindings,
            List<FindingSource> sources) {
        return new GatewayStatus(
                gatewayLinks,
                gatewayAttachments,
                gatewayRoutingLines,
                gatewayForwarding,
                gatewaySockets.beacons(),
                gatewayFindings,
                sources);
    }

    @Bean
    LocalService gatewayLocalService(
            CircuitConversations gatewayConversations,
            IdentityCustody gatewayIdentity,
            HybridIdentity gatewayHybridIdentity,
            GatewayProperties properties,
            Links gatewayLinks,
            Attachments gatewayAttachments,
            GatewaySockets gatewaySockets,
            EventBus gatewayEvents,
            ForwardingLoop gatewayForwarding,
            RoutingHandler gatewayRoutingLines,
            LocalChannels channels,
            Refusals gatewayRefusals,
            GatewayStatus gatewayStatus,
            MonthlyTraffic gatewayMonthlyTraffic) {
        GatewayParts parts = new GatewayParts(
                gatewayLinks,
                gatewayAttachments,
                gatewayConversations,
                gatewaySockets.beacons(),
                gatewayEvents,
                new IdentityView(gatewayIdentity.key().nodeId(), gatewayLinks),
                properties.limits().layerQueueFrames(),
                gatewayRefusals::count);
        long acquireMillis = 4L * properties.limits().extendTimeoutMillis();
        return new LocalService(
                Layer.GATEWAY,
                new GatewayGrpcService(
                        parts,
                        new KeyService(gatewayIdentity.key(), gatewayHybridIdentity),
                        gatewayForwarding,
                        gatewayRoutingLines,
                        caller -> new OpenedStream(gatewayForwarding, channels, caller, acquireMillis),
                        gatewayStatus::current,
                        gatewayMonthlyTraffic::downloadLeftBytes),
                Set.of(GatewayGrpc.getCircuitsMethod(), GatewayGrpc.getOpenStreamMethod()));
    }

    @Bean(destroyMethod = "")
    MappingService gatewayMappings(GatewayProperties properties, IdentityCustody gatewayIdentity, Links gatewayLinks) {
        return new MappingService(
                properties::routerToAsk,
                () -> Boolean.TRUE.equals(properties.portMapping())
                        || gatewayLinks.gate().isClosed(),
                gatewayIdentity.folder().path(),
                gatewayIdentity.key().deriveSecret("port-mapping"));
    }

    @Bean
    ClockService gatewayClock(
            GatewayProperties properties,
            Links gatewayLinks,
            Attachments gatewayAttachments,
            LocalChannels channels,
            Findings gatewayFindings) {
        return new ClockService(gatewayLinks, gatewayAttachments, channels, gatewayFindings, properties.correctClock());
    }

    @Bean
    GatewayLifecycle gatewayLifecycle(
            GatewayProperties properties,
            LocalTransport localTransport,
            List<FeatureSettings> features,
            SharedCircuits gatewaySharedCircuits,
            Links gatewayLinks,
            LinkFanout gatewayLinkFanout,
            ForwardingLoop gatewayForwarding,
            Attachments gatewayAttachments,
            GatewaySockets gatewaySockets,
            EventBus gatewayEvents,
            MappingService gatewayMappings,
            ClockService gatewayClock,
            ReplicaProperties replica,
            MeterRegistry registry) {
        GatewayMetrics.register(registry, gatewayLinks, gatewayForwarding);
        // A burst is padding, and would use up seconds of a cap.
        if (!Boolean.FALSE.equals(properties.linkPadding()) && properties.bandwidthCapBytes() == 0) {
            gatewayLinks.startProbing();
        }

        return new GatewayLifecycle(
                PortCheck.of(properties, features, localTransport),
                gatewaySharedCircuits,
                gatewayLinks,
                gatewayLinkFanout,
                gatewayForwarding,
                gatewayAttachments,
                gatewaySockets.beacons(),
                new NetworkWatch(
                        gatewayLinks,
                        gatewayAttachments,
                        Optional.ofNullable(gatewaySockets.beacons()),
                        gatewayMappings,
                        gatewayClock,
                        properties.loopback() || gatewayLinks.isHidden(),
                        Optional.ofNullable(properties.publicEndpointFile())),
                gatewayEvents,
                System::currentTimeMillis,
                new ReplicaScale(replica));
    }
}
