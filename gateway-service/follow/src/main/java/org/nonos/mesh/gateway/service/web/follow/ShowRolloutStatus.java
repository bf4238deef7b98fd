package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReleaseService;
import org.nonos.mesh.gateway.zone.node.ReportService;
import org.nonos.mesh.gateway.zone.report.RolloutSummary;
import org.nonos.mesh.zone.follow.LabelName;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Collects the reports of the servers that follow LABEL.ZONE. The state is `complete` if at least `expect` servers report, and all of them run the label's capsule. The label then keeps that release for going back, unless `peek` is set.",
        adminOnly = true)
record ShowRolloutStatus(ReportService reports, ReleaseService releases) {
    @GetMapping("/rollouts/{name}/status")
    Mono<RolloutStatusJson> showRolloutStatus(
            @PathVariable String name,
            @RequestParam(defaultValue = "1") int expect,
            @RequestParam(defaultValue = "false") boolean peek) {
        return ZoneCalls.call(() -> {
            ReportMapper.require(
                    expect >= 1, "expect must be at least 1, because a rollout without reports is never complete.");
            LabelName label = FollowMapper.name(name);
            RolloutSummary summary = reports.status(reports.labelOf(label.text()));
            if (!peek && summary.outcome(expect) == RolloutSummary.Outcome.COMPLETE) {
                releases.completed(label, summary.capsule());
            }
            return ReportMapper.status(label.text(), summary, expect);
        });
    }
}
