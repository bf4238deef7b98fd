package org.nonos.mesh.apps.releases.service.follow;

import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.apps.releases.file.CarrierAnnouncer;
import org.nonos.mesh.apps.releases.file.FileCapsules;
import org.nonos.mesh.apps.releases.file.FileExport;
import org.nonos.mesh.apps.releases.file.FileImport;
import org.nonos.mesh.apps.releases.file.ReceivedLabels;
import org.nonos.mesh.apps.releases.follow.AllFollows;
import org.nonos.mesh.apps.releases.follow.CarrierListener;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.sharing.service.zone.ZoneConfiguration;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.context.annotation.Bean;
import reactor.core.scheduler.Schedulers;

/** Wires the writing and receiving of release files. */
@GatewayFeature
public class ReleaseFileConfiguration {

    private static final long ANNOUNCE_SECONDS = 2;
    private static final long SWEEP_SECONDS = 600;

    @Bean
    FileCapsules gatewayFileCapsules(CapsuleClient capsules, LayerCalls layers) {
        return new StateFileCapsules(capsules, layers);
    }

    @Bean
    FileExport gatewayFileExport(ZoneContext context, NodeRoles roles, FileCapsules capsules, RealmGate gate) {
        return new FileExport(context, roles, capsules, gate::keys);
    }

    @Bean
    ReceivedLabels gatewayReceivedLabels(ZoneContext context, NodeRoles roles, FileCapsules capsules, ZoneDisk disk) {
        return ZoneConfiguration.fromDisk(
                () -> new ReceivedLabels(context, roles.resolver().carried(), capsules, disk.keys()));
    }

    @Bean
    CarrierAnnouncer gatewayCarrierAnnouncer(
            ZoneContext context,
            ZoneNetwork network,
            NodeRoles roles,
            ReceivedLabels labels,
            Links links,
            LayerCalls layers,
            MeshProperties mesh) {
        return ZoneConfiguration.fromDisk(() ->
                new CarrierAnnouncer(context, network, roles, labels, new LinkedNodes(links, layers), mesh.cycles()));
    }

    @Bean
    CarrierListener gatewayCarrierListener(AllFollows follows) {
        CarrierListener listener = new CarrierListener(follows);
        follows.table().inbox().subscribe(listener::wake);
        return listener;
    }

    @Bean
    FileImport gatewayFileImport(
            ZoneContext context,
            NodeRoles roles,
            AllFollows follows,
            FileCapsules capsules,
            ReceivedLabels labels,
            CarrierAnnouncer announcer,
            RealmGate gate) {
        roles.responder().showCarried(roles.resolver().carried()::listed);
        roles.resolver()
                .askCarriers(zone ->
                        CarrierAnnouncer.carriersOf(zone, follows.table().inbox(), context.self()));
        return new FileImport(context, roles, follows, capsules, labels, announcer, gate::keys);
    }

    @Bean
    PeriodicLifecycle gatewayCarrierLifecycle(FollowTable follows, CarrierAnnouncer announcer) {
        return repeating(follows, ANNOUNCE_SECONDS, announcer::tick);
    }

    @Bean
    PeriodicLifecycle gatewayReceivedLabelLifecycle(FollowTable follows, ReceivedLabels labels) {
        return repeating(follows, SWEEP_SECONDS, labels::sweep);
    }

    private static PeriodicLifecycle repeating(FollowTable follows, long seconds, Runnable task) {
        return new PeriodicLifecycle(follows::isDormant, Schedulers.boundedElastic(), seconds) {
            @Override
            void tick() {
                try {
                    task.run();
                } catch (StatusRuntimeException | CallFailure | ZoneFailure _) {
                    // A layer or the disk is away, and the next tick tries again.
                }
            }
        };
    }

    /** A node that offers a file's release names itself anyway, so its signals need no circuit. */
    private record LinkedNodes(Links links, LayerCalls layers) implements CarrierAnnouncer.Neighbours {

        @Override
        public Set<NodeId> linked() {
            return links.all().stream().map(Link::peer).collect(Collectors.toSet());
        }

        @Override
        public boolean gossip(Holder signal) {
            return LayerHolders.publish(layers, signal);
        }
    }
}
