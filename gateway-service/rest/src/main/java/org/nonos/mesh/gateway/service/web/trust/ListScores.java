package org.nonos.mesh.gateway.service.web.trust;

import java.util.Comparator;
import java.util.List;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.trust.ScoreJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustScore;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists how much this node trusts other nodes.")
final class ListScores {

    private final SharedAnswer<List<ScoreJson>> scores;

    ListScores(LayerCalls layers) {
        this.scores = new SharedAnswer<>(
                Mono.defer(() -> layers.trust(TrustGrpc.TrustStub::scores, Empty.getDefaultInstance()))
                        .map(answer -> answer.getScoresList().stream()
                                .map(ListScores::toScore)
                                .sorted(Comparator.comparing(ScoreJson::onionAddress))
                                .toList()));
    }

    static ScoreJson toScore(TrustScore score) {
        return new ScoreJson(
                Params.onion(score.getNodeId()),
                TrustMapper.word(score),
                score.getScore(),
                score.getTier(),
                score.getBanned());
    }

    @GetMapping("/trust")
    Mono<Page<ScoreJson>> trust(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.nodeCursor(cursor);
        return scores.get().map(all -> Paging.of(all, ScoreJson::onionAddress, limit, after));
    }
}
