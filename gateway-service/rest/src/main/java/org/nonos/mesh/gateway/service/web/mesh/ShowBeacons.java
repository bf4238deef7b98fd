package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.node.BeaconJson;
import org.nonos.mesh.admin.node.BeaconsJson;
import org.nonos.mesh.gateway.service.GatewayProperties;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.feature.HiddenMode;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.discovery.BeaconsView;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the beacons that this node has heard, and the reason for its own interval.")
record ShowBeacons(LayerCalls layers, GatewayProperties settings, HiddenMode hidden) {
    @GetMapping("/beacons")
    Mono<BeaconsJson> beacons() {
        return layers.discovery(DiscoveryGrpc.DiscoveryStub::beacons, Empty.getDefaultInstance(), LayerCalls.QUICK)
                .map(it -> new BeaconsJson(
                        whyOff().isPresent() ? 0 : it.getIntervalMillis(),
                        whyOff().orElse(it.getReason()),
                        it.getTotal(),
                        it.getHeardList().stream().map(ShowBeacons::beacon).toList()));
    }

    /** The discovery layer plans beacons whether or not the gateway has a socket for them. */
    private Optional<String> whyOff() {
        if (hidden.isOn()) {
            return Optional.of("This node hides its address, so it neither sends nor hears beacons.");
        }
        return Optional.of("This node neither sends nor hears beacons, because mesh.gateway.beacon-enabled is false.")
                .filter(_ -> !settings.beaconEnabled());
    }

    private static BeaconJson beacon(BeaconsView.Heard it) {
        return new BeaconJson(
                Params.onion(it.getNodeId()),
                Params.hex(it.getNodeId()),
                List.copyOf(it.getEndpointsList()),
                List.copyOf(it.getCapabilitiesList()),
                it.getStorageClass(),
                it.getBandwidthClass(),
                it.getClaimedScore(),
                it.getSequence(),
                it.getIssuedAtMillis(),
                it.getLifetimeSeconds());
    }
}
