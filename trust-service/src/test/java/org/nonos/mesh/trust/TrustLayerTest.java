package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.trust.fee.FeeCore;
import org.nonos.mesh.trust.fee.FeeMessage;
import org.nonos.mesh.trust.fee.FeeSettings;

/** Trust and the accounts together. */
class TrustLayerTest {

    private static final NodeId PEER = Nodes.id(2);

    private final SimulatedMesh.Node node = new SimulatedMesh(
                    1, 42, TrustSettings.defaults().with(FeeSettings.DEFAULT), TrustLimits.defaults())
            .node(0);

    @Test
    void aBrokenCircuitCostsAPeerNoCreditAndAFalseProofAllOfIt() {
        node.observe(PEER, EvidenceClass.UPTIME, 288, 0);
        node.observe(PEER, EvidenceClass.RELAY, 0, 1);
        assertThat(node.score(PEER).tier()).isGreaterThan(TrustScore.UNKNOWN_TIER);

        assertThat(creditsOnLinking()).containsExactly(65_536L);
        node.observe(PEER, EvidenceClass.PROOF, 0, 1);
        node.give(new TrustInput.LinkDown(PEER, true));
        assertThat(creditsOnLinking()).containsExactly(0L);
    }

    @Test
    void unreadableRowsOfBothAreReportedTogether() {
        node.restartWith(List.of(
                Write.put(TrustCore.TABLES.getFirst(), new byte[1], new byte[1]),
                Write.put(FeeCore.TABLES.getFirst(), new byte[1], new byte[1])));

        assertThat(node.state().unreadable()).isEqualTo(2);
    }

    private List<Long> creditsOnLinking() {
        node.effects.clear();
        node.give(new TrustInput.LinkUp(PEER));
        return node.effects.stream()
                .flatMap(effect -> effect instanceof TrustEffect.Send sent && sent.message() == FeeMessage.TERMS
                        ? FeeMessage.decode(sent.message(), sent.payload()).asOptional().stream()
                        : Stream.empty())
                .map(terms -> ((FeeMessage.Terms) terms).credit())
                .toList();
    }
}
