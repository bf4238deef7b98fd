package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.admin.run.RunnableJson;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleSites;
import org.nonos.mesh.apps.hosting.service.runtime.SandboxPool;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns what kind of capsule this is and which permissions it asks for. The capsule is"
                + " fetched if necessary, but is not run.")
record InspectCapsule(CapsuleSites sites, SandboxPool sandboxes) {

    @PostMapping("/capsules/{id}/inspection")
    Mono<RunnableJson> inspect(@PathVariable String id) {
        return Blocking.call(() -> sites.describe(Params.capsule(id)))
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .map(it -> new RunnableJson(it.kind().id(), sandboxes.permissions(it), it.memoryMib()));
    }
}
