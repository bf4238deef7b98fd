package org.nonos.mesh.gateway.service.web.ceremony;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one ceremony.")
final class ShowCeremony {

    static final String NOT_KNOWN =
            "This node knows no ceremony with that id. Run mesh ceremony status to list the known ones.";

    private final LayerCalls layers;

    ShowCeremony(LayerCalls layers) {
        this.layers = layers;
    }

    @GetMapping("/ceremony/{id}")
    Mono<CeremonyJson> one(@PathVariable String id) {
        String wanted = Params.hex(Params.id(id, "ceremony"));
        return ListCeremonies.all(layers)
                .flatMap(all -> Mono.justOrEmpty(all.items().stream()
                        .filter(each -> each.ceremonyId().equals(wanted))
                        .findFirst()))
                .switchIfEmpty(Mono.error(CallFailure.notFound(ErrorCodes.NO_SUCH_CEREMONY, NOT_KNOWN)));
    }
}
