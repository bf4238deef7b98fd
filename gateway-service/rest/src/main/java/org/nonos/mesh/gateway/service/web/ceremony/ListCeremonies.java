package org.nonos.mesh.gateway.service.web.ceremony;

import org.nonos.mesh.admin.ceremony.CeremoniesJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.ceremony.CeremonyGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the ceremonies and the named proof circuits that this node knows.")
final class ListCeremonies {

    private final LayerCalls layers;

    ListCeremonies(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/ceremony")
    Mono<CeremoniesJson> all() {
        return all(layers);
    }

    static Mono<CeremoniesJson> all(LayerCalls layers) {
        return layers.ceremony(CeremonyGrpc.CeremonyStub::ceremonies, Empty.getDefaultInstance(), LayerCalls.PATIENT)
                .map(answer -> new CeremoniesJson(
                        answer.getCeremoniesList().stream()
                                .map(CeremonyMapper::of)
                                .toList(),
                        answer.getCircuitsList()));
    }
}
