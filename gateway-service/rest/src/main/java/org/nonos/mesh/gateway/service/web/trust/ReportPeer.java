package org.nonos.mesh.gateway.service.web.trust;

import com.google.protobuf.ByteString;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.trust.ExplanationJson;
import org.nonos.mesh.admin.trust.NewPeerReportJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.local.trust.PeerReportRequest;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "[Reports](../spec/trust.md#bans-and-reports) that a node has misbehaved, which lowers its trust on this node only. Three reports make it distrusted.")
record ReportPeer(LayerCalls layers, ThisNode self) {

    @PostMapping("/trust/{node}/reports")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<ExplanationJson> reportPeer(@PathVariable String node, @RequestBody NewPeerReportJson report) {
        NodeId subject = Params.node(node);
        if (subject.equals(self.nodeId())) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "A node cannot report itself.");
        }
        PeerReportRequest request = PeerReportRequest.newBuilder()
                .setNodeId(ByteString.copyFrom(subject.toArray()))
                .setReason(Objects.requireNonNullElse(report.reason(), ""))
                .build();
        return layers.trust(TrustGrpc.TrustStub::report, request)
                .map(answer -> ExplainScore.toExplanation(subject.onionAddress().text(), answer));
    }
}
