package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Retires a member, so that this node no longer reports it as missing. Its next link ends the retirement.")
record RetireMember(MemberService members) {

    @PutMapping("/members/{node}/retirement")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> retire(@PathVariable String node) {
        return set(members, node, true);
    }

    static Mono<Void> set(MemberService members, String node, boolean retired) {
        return Blocking.run(() -> {
            if (!members.setRetired(Params.node(node), retired)) {
                throw CallFailure.notFound(
                        ErrorCodes.NOT_FOUND, "That node is no member. Run mesh peers members to list them.");
            }
        });
    }
}
