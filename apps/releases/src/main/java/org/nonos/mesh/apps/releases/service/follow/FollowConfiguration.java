package org.nonos.mesh.apps.releases.service.follow;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.apps.hosting.service.runtime.FollowedSites;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.apps.releases.follow.AllFollows;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.ReportBoard;
import org.nonos.mesh.apps.releases.follow.TypedLabel;
import org.nonos.mesh.apps.releases.follow.TypedShare;
import org.nonos.mesh.apps.releases.follow.ZoneLabels;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.signal.CandidateService;
import org.nonos.mesh.apps.releases.signal.FolderSignals;
import org.nonos.mesh.apps.releases.signal.MoveAnnouncer;
import org.nonos.mesh.apps.releases.signal.SignalSender;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.key.RestoreMark;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires the following of labels. */
@GatewayFeature
@EnableConfigurationProperties(FollowProperties.class)
public class FollowConfiguration {
    /** A command sets this property for a node that it starts for its own work. */
    private static final String FOR_ONE_COMMAND = "node.exit-when-unlocked";

    @Bean
    NodeCapsules gatewayFollowedCapsules(
            CapsuleClient capsules,
            FollowedSites sites,
            RequirementGuard guard,
            RunningTree running,
            SharedCircuits circuits) {
        return new NodeCapsules(capsules, sites, guard, running, new SlowLookups(circuits::isLineSlow));
    }

    @Bean
    FollowTable gatewayFollows(
            ZoneContext context,
            NodeRoles roles,
            ReportService reports,
            NodeCapsules capsules,
            ZoneDisk disk,
            FollowProperties properties,
            RestoreMark restored,
            RealmService realm,
            Environment environment) {
        try {
            FollowTable table = new FollowTable(
                    context,
                    new ZoneLabels(reports),
                    capsules,
                    disk.keys(),
                    new FollowTable.Settings(
                            properties.specs(),
                            MeteredDefaults.isMetered(environment),
                            environment.containsProperty(FOR_ONE_COMMAND),
                            restored.isSet(),
                            realm.isClosed()));
            if (restored.delete() && !table.statuses().isEmpty()) {
                capsules.log(
                        "this node was restored from a backup, so its follows keep their versions until you run mesh capsule confirm");
            }
            roles.resolver().fallBackTo(table::linkOf);
            return table;
        } catch (ZoneFailure e) {
            throw new OperatorError("data-folder-unusable", e.sentence(), e);
        }
    }

    @Bean
    FolderTable gatewayFolderTable(FollowTable follows, NodeRoles roles, ReportService reports) {
        return new FolderTable(
                follows,
                subject -> subject.shared() ? new TypedShare(roles, subject) : new TypedLabel(reports, subject),
                (subject, listed) -> ReportBoard.of(reports, subject, listed));
    }

    @Bean
    AllFollows gatewayAllFollows(FollowTable follows, FolderTable folders) {
        return new AllFollows(follows, folders);
    }

    @Bean
    FollowList gatewayFollowList(FollowTable follows, FolderTable folders, FollowedSites sites, ReportService reports) {
        return new FollowList(follows, folders, sites::address, new ZoneLabels(reports)::zoneOf);
    }

    @Bean
    FollowMetrics gatewayFollowMetrics(FollowList follows, MeterRegistry registry, ZoneContext context) {
        return new FollowMetrics(follows, registry, context.wallClock());
    }

    @Bean
    FollowFindings gatewayFollowFindings(FollowList follows, ZoneContext context) {
        return new FollowFindings(follows::all, context.wallClock());
    }

    @Bean
    Watch<GossipItem> gatewaySignalSubscription(FollowTable follows, LocalChannels channels, MeshProperties mesh) {
        return new GossipClient(channels)
                .subscribe(
                        Set.of(GossipKind.HOLDER),
                        (_, item) -> follows.inbox().gossiped(item.getPayload().toByteArray(), mesh.cycles()));
    }

    @Bean
    SignalSender gatewaySignalSender(
            ZoneContext context,
            ZoneNetwork network,
            CapsuleClient capsules,
            LayerCalls layers,
            FollowTable follows,
            MeshProperties mesh) {
        return new SignalSender(context, network, new LayerHolders(capsules, layers), follows.inbox(), mesh.cycles());
    }

    @Bean
    MoveAnnouncer gatewayMoveAnnouncer(NodeRoles roles, SignalSender sender, ZoneDisk disk, ReleaseService releases) {
        MoveAnnouncer announcer =
                new MoveAnnouncer(roles, sender, disk.storage().records());
        roles.ownerUpkeep().announceWith(announcer::announce);
        releases.announceUnpatchedWith(announcer::announceUnpatched);
        return announcer;
    }

    @Bean
    CandidateService gatewayCandidates(NodeRoles roles, SignalSender sender) {
        return new CandidateService(roles.owned(), sender);
    }

    @Bean
    FolderSignals gatewayFolderSignals(ZoneContext context, NodeRoles roles, FollowTable follows) {
        return new FolderSignals(context, roles.resolver(), follows.inbox());
    }

    @Bean
    FollowLifecycle gatewayFollowLifecycle(FollowTable follows, FolderTable folders, FollowedSites sites) {
        return new FollowLifecycle(follows, folders, sites);
    }
}
