package org.nonos.mesh.apps.releases.service.web.follow;

import java.util.Optional;
import java.util.OptionalLong;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.WriterMessageJson;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.service.follow.FollowMetrics;
import org.nonos.mesh.apps.releases.service.web.job.JobTable;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.JobNotice;
import org.nonos.mesh.rollout.writer.WriterCodec;
import org.nonos.mesh.rollout.writer.WriterMessage;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.ZoneVersion;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Takes the messages of `mesh follow` and `mesh share --watch`. They are internal, and any release may change them.")
record AnswerWriter(FolderTable folders, JobTable jobs, ReportService reports, FollowMetrics metrics) {

    @PostMapping("/follows/writers/{sessionId}")
    Mono<WriterMessageJson> answerWriter(@PathVariable String sessionId, @RequestBody WriterMessageJson body) {
        return ZoneCalls.call(() -> {
            WriterMessage message = WriterCodec.read(String.valueOf(body.message()), WriterMessage.class)
                    .filter(_ -> body.version() == WriterCodec.VERSION)
                    .orElseThrow(
                            () -> CallFailure.badRequest(
                                    ErrorCodes.BAD_REQUEST,
                                    "The node cannot read this message. If mesh has been upgraded, restart the node and the command."));
            String reply = switch (message) {
                case WriterRequest request -> WriterCodec.write(answer(sessionId, request));
                case JobNotice notice -> {
                    take(sessionId, notice);
                    yield "";
                }
            };
            return new WriterMessageJson(WriterCodec.VERSION, reply);
        });
    }

    private WriterReply answer(String sessionId, WriterRequest request) {
        WriterReply reply = folders.answer(sessionId, request);
        if (request instanceof WriterRequest.Attach attach && attach.subject().lasting()) {
            metrics.refresh();
        }
        return reply;
    }

    private void take(String jobId, JobNotice notice) {
        ReportMapper.require(jobId.matches("[0-9a-f]{8}"), "A job's id has 8 hexadecimal digits.");
        switch (notice) {
            case JobNotice.Status(JobJson job) -> jobs.put(job);
            case JobNotice.RemoveJob() -> jobs.remove(jobId);
            case JobNotice.RemoveFolder() -> {
                folders.unlist(jobId);
                metrics.refresh();
            }
            case JobNotice.SignOff() -> reports.signOff(FollowJson.folderName(jobId));
            case JobNotice.CannotWork(String target, String reportAs, String reason) ->
                reports.send(
                        FollowJson.folderName(jobId),
                        reports.labelOf(target),
                        new FollowerReport(
                                reportAs,
                                FollowJson.FOLDER,
                                FollowerReport.State.UPDATING,
                                Optional.empty(),
                                Optional.empty(),
                                "",
                                ZoneVersion.FIRST,
                                reason),
                        OptionalLong.of(0));
        }
    }
}
