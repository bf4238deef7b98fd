package org.nonos.mesh.gateway.service.web.trust;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import org.nonos.mesh.admin.trust.ClassJson;
import org.nonos.mesh.admin.trust.ExplanationJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.trust.ClassExplanation;
import org.nonos.mesh.local.trust.ExplainRequest;
import org.nonos.mesh.local.trust.TrustExplanation;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the trust score of one node, with its classes of evidence, its reasons and the"
                + " number of issuers.")
final class ExplainScore {

    private final LayerCalls layers;

    ExplainScore(LayerCalls layers) {
        this.layers = layers;
    }

    static ClassJson toClass(ClassExplanation explained) {
        return new ClassJson(
                explained.getEvidenceClass().name().toLowerCase(Locale.ROOT),
                explained.getAlpha(),
                explained.getBeta(),
                explained.getMean(),
                explained.getLowerBound());
    }

    static ExplanationJson toExplanation(String onionAddress, TrustExplanation explained) {
        return new ExplanationJson(
                onionAddress,
                TrustMapper.word(explained.getScore()),
                explained.getScore().getScore(),
                explained.getScore().getTier(),
                explained.getScore().getBanned(),
                explained.getClassesList().stream().map(ExplainScore::toClass).toList(),
                List.copyOf(explained.getReasonsList()),
                explained.getIssuers());
    }

    @GetMapping("/trust/{node}")
    Mono<ExplanationJson> explain(@PathVariable String node) {
        NodeId subject = Params.node(node);
        ExplainRequest request = ExplainRequest.newBuilder()
                .setNodeId(ByteString.copyFrom(subject.toArray()))
                .build();
        return layers.trust(TrustGrpc.TrustStub::explain, request)
                .map(answer -> toExplanation(subject.onionAddress().text(), answer));
    }
}
