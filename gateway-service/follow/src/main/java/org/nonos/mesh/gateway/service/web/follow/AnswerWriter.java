package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.WriterMessageJson;
import org.nonos.mesh.gateway.follow.FolderTable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.follow.FollowMetrics;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.install.writer.WriterCodec;
import org.nonos.mesh.install.writer.WriterReply;
import org.nonos.mesh.install.writer.WriterRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Runs the follow of a label for `mesh follow`, which writes the folder. The messages are internal, and any release may change them.")
record AnswerWriter(FolderTable folders, FollowMetrics metrics) {
    @PostMapping("/follows/writers/{sessionId}")
    Mono<WriterMessageJson> answerWriter(@PathVariable String sessionId, @RequestBody WriterMessageJson body) {
        return ZoneCalls.call(() -> {
            WriterRequest request = WriterCodec.read(String.valueOf(body.message()), WriterRequest.class)
                    .filter(_ -> body.version() == WriterCodec.VERSION)
                    .orElseThrow(
                            () -> CallFailure.badRequest(
                                    ErrorCodes.BAD_REQUEST,
                                    "The node cannot read this message. If mesh has been upgraded, restart the node and the command."));
            WriterReply reply = folders.answer(sessionId, request);
            if (request instanceof WriterRequest.Attach attach
                    && attach.subject().lasting()) {
                metrics.refresh();
            }
            return new WriterMessageJson(WriterCodec.VERSION, WriterCodec.write(reply));
        });
    }
}
