package org.nonos.mesh.gateway.service.web.trust;

import com.google.protobuf.ByteString;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.trust.ExplainRequest;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Takes back all reports of a node.")
record WithdrawPeerReports(LayerCalls layers) {

    @DeleteMapping("/trust/{node}/reports")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> withdrawPeerReports(@PathVariable String node) {
        ExplainRequest request = ExplainRequest.newBuilder()
                .setNodeId(ByteString.copyFrom(Params.node(node).toArray()))
                .build();
        return layers.trust(TrustGrpc.TrustStub::withdrawReports, request).then();
    }
}
