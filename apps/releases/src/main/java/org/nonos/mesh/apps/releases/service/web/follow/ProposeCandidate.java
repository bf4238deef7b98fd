package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.CandidateJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.signal.CandidateService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Asks the label's seeds to fetch a capsule before the label moves, and says which other nodes serve it. The zone is created if its name is new. Repeat the call every second or two.")
record ProposeCandidate(CandidateService candidates, ReleaseService releases, ReportService reports) {

    @PutMapping("/rollouts/{name}/candidates/{capsuleId}")
    Mono<CandidateJson> proposeCandidate(@PathVariable String name, @PathVariable String capsuleId) {
        return ZoneCalls.call(() -> propose(
                ZoneFailure.require(LabelName.parse(name), ZoneFailure.Reason.BAD_LINK), Params.capsule(capsuleId)));
    }

    private CandidateJson propose(LabelName name, Bytes32 capsule) {
        // A token for one label must not make seeds fetch the node's other capsules.
        if (!releases.isUploadOrRelease(name, capsule)) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_APPLICABLE,
                    "This capsule was not uploaded for " + name.text() + "; publish it with --as " + name.text() + ".");
        }
        boolean isPrivate = releases.openCandidate(name, capsule);
        CandidateService.Progress progress = candidates.propose(
                name, capsule, isPrivate, reports.keepersOf(reports.labelOf(name.text()), isPrivate));
        return new CandidateJson(
                progress.labelExists(),
                progress.announced(),
                progress.uploadedBytes(),
                progress.offers(),
                ReportMapper.addresses(progress.copies()),
                ReportMapper.addresses(progress.unaccepted()));
    }
}
