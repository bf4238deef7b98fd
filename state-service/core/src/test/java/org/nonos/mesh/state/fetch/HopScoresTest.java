package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;

class HopScoresTest {

    private final HopScores scores = new HopScores();

    @Test
    void theRelayThatSlowLegsHaveInCommonIsAvoided() {
        measureWithSlowNode(4);
        assertThat(avoided(7)).containsExactly(node(4));
    }

    @Test
    void aSlowGuardIsAvoidedOnlyWhileAnotherUsedGuardCanServe() {
        measureWithSlowNode(1);
        assertThat(avoided(7)).contains(node(1)).doesNotContain(node(2));
        assertThat(avoided(2)).doesNotContain(node(1));
        assertThat(scores.advise(Set.of(node(1), node(2)))).isEmpty();
    }

    @Test
    void anAvoidedRelayIsForgotten() {
        measureWithSlowNode(4);
        for (int i = 0; i < HopScores.MAX_SAMPLES; i++) {
            scores.measured(List.of(node(1), node(3), node(6)), 50);
        }
        assertThat(avoided(7)).isEmpty();
    }

    private void measureWithSlowNode(int slow) {
        for (int i = 0; i < 12; i++) {
            List<NodeId> path = List.of(node(1 + i % 2), node(3 + i % 3), node(6 + i / 6));
            scores.measured(path, path.contains(node(slow)) ? 500 : 50);
        }
    }

    private Set<NodeId> avoided(int source) {
        scores.fit();
        return scores.advise(Set.of(node(source))).orElseThrow().avoid();
    }

    private static NodeId node(int number) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) number;
        return NodeId.of(bytes);
    }
}
