package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Takes a member's retirement back.")
record ReinstateMember(MemberService members) {

    @DeleteMapping("/members/{node}/retirement")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> reinstate(@PathVariable String node) {
        return RetireMember.set(members, node, false);
    }
}
