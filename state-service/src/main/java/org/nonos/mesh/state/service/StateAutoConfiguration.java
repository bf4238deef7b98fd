package org.nonos.mesh.state.service;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.groth16.Groth16Properties;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.kit.ring.RingSubscription;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.RingsView;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.state.ceremony.NamedCircuit;
import org.nonos.mesh.state.service.ceremony.CeremonyMesh;
import org.nonos.mesh.state.service.ceremony.CeremonyRpc;
import org.nonos.mesh.state.service.ceremony.CeremonyService;
import org.nonos.mesh.state.service.ceremony.KeyPublisher;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.rpc.PatchRpc;
import org.nonos.mesh.state.service.rpc.StateRpc;
import org.nonos.mesh.state.service.runtime.StateProperties;
import org.nonos.mesh.state.service.runtime.StateRuntime;
import org.nonos.mesh.state.service.storage.StateStorage;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** The state layer's beans. */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "mesh.state.enabled", matchIfMissing = true)
@EnableConfigurationProperties({StateProperties.class, Groth16Properties.class})
public class StateAutoConfiguration {

    /** As trust accepts them; empty until then: receipts name their makers. */
    @Bean
    RingTable stateRings() {
        return new RingTable();
    }

    @Bean
    MemberProofs stateMemberProofs(Groth16Properties groth16) {
        return MemberProofs.of(groth16);
    }

    @Bean
    Watch<RingsView> stateRingWatch(
            LocalChannels channels, RingTable stateRings, MemberProofs stateMemberProofs, StateRuntime stateRuntime) {
        return RingSubscription.watch(channels, stateRings, stateMemberProofs, stateRuntime::ringsChanged);
    }

    @Bean(destroyMethod = "close")
    StateRuntime stateRuntime(
            MeshProperties mesh,
            StateProperties properties,
            LocalChannels channels,
            RemoteSigner signer,
            RingTable stateRings,
            MemberProofs stateMemberProofs,
            MeterRegistry registry) {
        StateStorage storage = StateStorage.open(mesh.folder(Layer.STATE));
        return new StateRuntime(mesh, properties, channels, signer, storage, stateRings, stateMemberProofs, registry);
    }

    @Bean
    LocalService stateLocalService(StateRuntime stateRuntime) {
        return new LocalService(Layer.STATE, new StateRpc(stateRuntime), Set.of(StateGrpc.getServeStreamMethod()));
    }

    @Bean
    LocalService patchLocalService(StateRuntime stateRuntime) {
        return new LocalService(Layer.STATE, new PatchRpc(stateRuntime));
    }

    @Bean(destroyMethod = "close")
    CeremonyService ceremonyService(
            MeshProperties mesh,
            Groth16Properties properties,
            StateRuntime stateRuntime,
            MemberProofs stateMemberProofs,
            LocalChannels channels) {
        KeyPublisher keys = new KeyPublisher(stateMemberProofs, stateRuntime.findings());
        CeremonyService service = CeremonyService.open(
                mesh,
                properties,
                new CeremonyMesh(stateRuntime, channels),
                stateMemberProofs
                        .circuit()
                        .map(circuit -> new NamedCircuit("receipt-" + circuit.depth(), circuit.system()))
                        .stream()
                        .toList(),
                keys);
        StateMetrics metrics = stateRuntime.metrics();
        metrics.gauge("mesh.state.ceremony.keys", "Accepted keys that serve receipts", keys::size);
        metrics.gauge("mesh.state.ceremonies.running", "Ceremonies verified here that are not over", service::running);
        return service;
    }

    @Bean
    LocalService ceremonyLocalService(CeremonyService ceremonyService) {
        return new LocalService(Layer.STATE, new CeremonyRpc(ceremonyService));
    }

    @Bean
    GatewayAttachment stateGatewayAttachment(StateRuntime stateRuntime) {
        return stateRuntime.gateway();
    }

    @Bean
    Watch<GossipItem> stateGossipWatch(StateRuntime stateRuntime) {
        return stateRuntime.gossip();
    }
}
