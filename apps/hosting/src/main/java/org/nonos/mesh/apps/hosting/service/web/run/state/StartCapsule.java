package org.nonos.mesh.apps.hosting.service.web.run.state;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.run.RunningJson;
import org.nonos.mesh.apps.hosting.service.runtime.HostedCapsules;
import org.nonos.mesh.apps.hosting.service.runtime.Permissions;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Serves a site or web capsule at an onion address, and continues after a restart.")
final class StartCapsule {

    private final HostedCapsules hosted;
    private final RunningTree tree;
    private final RequirementGuard guard;

    StartCapsule(HostedCapsules hosted, RunningTree tree, RequirementGuard guard) {
        this.guard = guard;
        this.hosted = hosted;
        this.tree = tree;
    }

    @PostMapping("/capsules/{id}/service")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<RunningJson> start(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean atNode,
            @RequestParam(defaultValue = "") String allow,
            @RequestParam(required = false) @Nullable List<String> require) {
        Bytes32 capsule = Params.capsule(id);
        return guard.check(id, require, Lookup.UNLISTED)
                .then(Blocking.call(
                        () -> hosted.start(capsule, atNode, require == null ? allow : Permissions.ofProved(allow))))
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .flatMap(replaced -> Mono.justOrEmpty(tree.activities().get(capsule))
                        .map(it -> RunningMapper.of(it, tree, replaced)));
    }
}
