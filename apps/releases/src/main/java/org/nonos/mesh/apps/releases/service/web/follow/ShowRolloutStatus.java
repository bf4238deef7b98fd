package org.nonos.mesh.apps.releases.service.web.follow;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.releases.signal.FreshReports;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Collects the reports of the servers that follow LABEL.ZONE. The state is `complete` if at least"
                + " `expect` servers on `machines` nodes report, and all of them run the label's capsule.",
        adminOnly = true)
record ShowRolloutStatus(ReportService reports, FreshReports fresh, RolloutOutcomes outcomes) {

    private static final int MAX_WAIT_CHARS = 64;

    @GetMapping("/rollouts/{name}/status")
    Mono<RolloutStatusJson> showRolloutStatus(
            @PathVariable String name,
            @RequestParam(defaultValue = "1") int expect,
            @RequestParam(defaultValue = "1") int machines,
            @RequestParam(required = false) @Nullable String wait,
            @RequestParam(defaultValue = "false") boolean hold,
            @RequestParam(defaultValue = "false") boolean peek) {
        return ZoneCalls.call(() -> {
            ReportMapper.require(
                    expect >= 1 && machines >= 1,
                    "expect and machines must be at least 1, because a rollout without reports is never complete.");
            ReportMapper.require(
                    wait == null || (!wait.isEmpty() && wait.length() <= MAX_WAIT_CHARS),
                    "wait must be a random text of 1 to " + MAX_WAIT_CHARS + " characters.");
            LabelName label = FollowMapper.name(name);
            ReportedLabel target = reports.labelOf(label.text());
            RolloutSummary.Expected expected = new RolloutSummary.Expected(expect, machines);
            if (hold) {
                reports.awaitNews(target);
            }
            RolloutSummary stored = reports.status(target);
            RolloutSummary summary = wait == null ? stored : fresh.confirm(target, wait, stored, expected);
            if (!peek) {
                outcomes.record(label, summary, summary.outcome(expected));
            }
            return ReportMapper.status(label.text(), summary, expected);
        });
    }
}
