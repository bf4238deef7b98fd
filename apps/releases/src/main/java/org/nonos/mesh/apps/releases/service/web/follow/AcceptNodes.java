package org.nonos.mesh.apps.releases.service.web.follow;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.nonos.mesh.admin.follow.AcceptNodesJson;
import org.nonos.mesh.admin.follow.AcceptedNodesJson;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Changes the list of the nodes whose reports count for LABEL.ZONE, and returns it. Without a list, every holder of the link counts in a closed mesh. In an open mesh, the servers of the first complete rollout count for a private label, and nobody counts for a public one.")
record AcceptNodes(ReportService reports) {

    private static final int MAX_NAMES = 1_024;

    @PostMapping("/rollouts/{name}/accept")
    Mono<AcceptedNodesJson> acceptNodes(@PathVariable String name, @RequestBody AcceptNodesJson body) {
        return ZoneCalls.call(() -> {
            List<String> added = Objects.requireNonNullElse(body.add(), List.of());
            List<String> removed = Objects.requireNonNullElse(body.remove(), List.of());
            boolean anybody = Boolean.TRUE.equals(body.anybody());
            boolean changes = !added.isEmpty() || !removed.isEmpty();
            ReportMapper.require(
                    !(anybody && changes)
                            && added.size() + removed.size() <= MAX_NAMES
                            && Stream.concat(added.stream(), removed.stream()).allMatch(Objects::nonNull),
                    "Name up to " + MAX_NAMES + " nodes, or set anybody to true.");
            ReportedLabel label = reports.labelOf(FollowMapper.name(name).text());
            List<NodeId> nodes = anybody ? reports.acceptAnybody(label) : reports.accept(label, added, removed);
            return new AcceptedNodesJson(
                    ReportMapper.addresses(nodes), nodes.isEmpty() && reports.countsAnybody(label));
        });
    }
}
