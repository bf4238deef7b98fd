package org.nonos.mesh.state.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateInput;

class SourceRankingTest {

    private static final int DRAWS = 20_000;

    private final SimulatedMesh mesh = new SimulatedMesh(5, 3);
    private final NodeId known = mesh.nodes.get(0).id();
    private final NodeId stranger = mesh.nodes.get(1).id();

    @ParameterizedTest
    @CsvSource({"0, 0, 0.25", "1, 0, 1", "0, 4096, 0.625", "0, 100000, 0.625", "1, 4096, 1"})
    void aNodeComesFirstInProportionToItsCappedWeight(double score, int shards, double weight) {
        SourceRanking ranking = new SourceRanking(mesh.random);
        ranking.scored(new StateInput.TrustChanged(known, false, score));
        IntStream.range(0, shards).forEach(_ -> ranking.served(known));

        double first = IntStream.range(0, DRAWS)
                .filter(_ -> ranking.order(List.of(stranger, known)).getFirst().equals(known))
                .count();

        assertThat(first / DRAWS).isCloseTo(weight / (weight + 0.25), within(0.015));
    }

    @Test
    void whatFetchesShowedDoesNotOrderPeers() {
        SourceRanking reader = new SourceRanking(new Random(1));
        SourceRanking other = new SourceRanking(new Random(1));
        reader.tallied(new PrivateScore(known, 0, false, true));
        IntStream.range(0, SourceRanking.MOST_SHARDS).forEach(_ -> reader.served(stranger));

        List<NodeId> peers = List.of(known, stranger);
        IntStream.range(0, 100)
                .forEach(_ -> assertThat(reader.orderPeers(peers)).isEqualTo(other.orderPeers(peers)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noLegEndsAtADistrustedHolderWhileAnotherServes(boolean privately) {
        Node reader = mesh.nodes.get(2);
        mesh.linkAll();
        Bytes32 capsule = mesh.node(known).publish("wanted", new byte[400_000]);
        mesh.run(2_000);
        mesh.node(stranger).step(SimulatedMesh.fetch(capsule));
        mesh.run(5_000);

        reader.step(
                privately
                        ? new StateInput.TallyChanged(new PrivateScore(known, 0, false, true))
                        : new StateInput.TrustChanged(known, true, 0));
        reader.step(SimulatedMesh.fetch(capsule));
        mesh.run(5_000);

        assertThat(reader.transfer().holders()).containsExactly(stranger);
    }
}
