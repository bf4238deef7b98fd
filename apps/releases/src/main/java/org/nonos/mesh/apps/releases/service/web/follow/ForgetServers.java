package org.nonos.mesh.apps.releases.service.web.follow;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.nonos.mesh.admin.follow.ForgetServersJson;
import org.nonos.mesh.admin.follow.ForgottenServersJson;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Removes retired servers from the status of LABEL.ZONE until they report again.")
record ForgetServers(ReportService reports) {
    private static final int MAX_NAMES = 256;

    @PostMapping("/rollouts/{name}/forget")
    Mono<ForgottenServersJson> forgetServers(@PathVariable String name, @RequestBody ForgetServersJson body) {
        return ZoneCalls.call(() -> {
            List<String> names = Objects.requireNonNullElse(body.servers(), List.of());
            boolean silent = Boolean.TRUE.equals(body.silent());
            ReportMapper.require(
                    (silent || !names.isEmpty())
                            && names.size() <= MAX_NAMES
                            && names.stream().allMatch(Objects::nonNull),
                    "Name 1 to " + MAX_NAMES + " servers, or set silent to true.");
            return new ForgottenServersJson(ReportMapper.servers(
                    reports.forget(reports.labelOf(FollowMapper.name(name).text()), names, silent), Set.of()));
        });
    }
}
