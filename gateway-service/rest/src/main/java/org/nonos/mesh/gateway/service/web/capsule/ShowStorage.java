package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.capsule.StorageJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.health.HealthService;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns how much disk space capsules use, and how much they may use.")
final class ShowStorage {

    private final LayerCalls layers;
    private final HealthService health;

    ShowStorage(LayerCalls layers, HealthService health) {
        this.health = health;
        this.layers = layers;
    }

    @GetMapping("/storage")
    Mono<StorageJson> storage() {
        return layers.state(StateGrpc.StateStub::storage, Empty.getDefaultInstance(), LayerCalls.PATIENT)
                .zipWith(
                        health.recent(),
                        (it, report) -> new StorageJson(
                                it.getUsedBytes(),
                                it.getQuotaBytes(),
                                it.getFreeBytes(),
                                it.getFloorBytes(),
                                report.disks(),
                                it.getCacheBytes(),
                                it.getCacheLimitBytes(),
                                it.getSeedingOff()));
    }
}
