package org.nonos.mesh.apps.releases.service.web.follow;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.apps.releases.follow.FollowStatus;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.releases.service.follow.FollowMetrics;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.ListenAddress;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Starts following a label, or replaces the options of the follow, and responds once the"
                        + " label has been read. A follow keeps its `link`, `delay`, `probe` and `report` unless the request gives them, and its requirement unless `require` names another or `dropRequire` is true. The status is 409 `conflict` if the settings declare this follow.")
record PutFollow(FollowTable follows, FollowList list, FollowMetrics metrics) {

    @PutMapping("/follows/{name}")
    Mono<FollowJson> putFollow(@PathVariable String name, @RequestBody NewFollowJson body) {
        return ZoneCalls.call(() -> {
            Optional<FollowSpec> earlier = follows.statuses().stream()
                    .map(FollowStatus::spec)
                    .filter(it -> it.name().equals(FollowMapper.name(name)))
                    .findFirst();
            FollowSpec spec = FollowMapper.spec(name, body, earlier);
            spec.listen()
                    .filter(it -> earlier.flatMap(FollowSpec::listen)
                            .filter(old -> old.port() == it.port())
                            .isEmpty())
                    .ifPresent(PutFollow::requireFree);
            FollowStatus status = follows.put(spec, Boolean.TRUE.equals(body.dropRequire()));
            metrics.refresh();
            return list.describe(status);
        });
    }

    private static void requireFree(ListenAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.host(), address.port()));
        } catch (IOException _) {
            throw CallFailure.badRequest(
                    ErrorCodes.PORT_IN_USE,
                    "The node cannot listen on " + address.text()
                            + ", because that port is in use or not allowed. Choose another port.");
        }
    }
}
