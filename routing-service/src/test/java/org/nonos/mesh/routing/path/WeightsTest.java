package org.nonos.mesh.routing.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.TopologyTable;

class WeightsTest {

    @ParameterizedTest
    @CsvSource({"0, false, 0.4", "0.4, false, 0.7", "0.4, true, 0.25"})
    void thePrivateTallyWeighsInPathsAndNotInPublishedChoices(double earned, boolean doubted, double trust) {
        Nodes nodes = new Nodes(new NodeId(Bytes32.ZERO), 8);
        Weights weights = new Weights(PathPolicy.DEFAULT, nodes, new TopologyTable(8));
        NodeId id = new NodeId(Hashes.sha256(new byte[1]));
        nodes.trust(id, TrustLevel.TRUSTED, 0.2);
        Relay relay = nodes.find(id).orElseThrow();
        double before = weights.ofPublic(relay);

        nodes.tally(id, earned, doubted);
        assertThat(weights.trust(relay)).isCloseTo(trust, within(1e-9));

        nodes.heldCircuit(id);
        assertThat(weights.ofPublic(relay)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"1, 16384", "7, 32000", "9, 65536", "255, 65536"})
    void aClaimedBandwidthLowersTheWeightAndNeverRaisesIt(int claimedClass, double countedBytesPerSecond) {
        Nodes nodes = new Nodes(new NodeId(Bytes32.ZERO), 8);
        Weights weights = new Weights(PathPolicy.DEFAULT, nodes, new TopologyTable(8));
        NodeId id = new NodeId(Hashes.sha256(new byte[1]));
        nodes.record(id, new byte[1], List.of());
        Relay relay = nodes.find(id).orElseThrow();
        for (ToDoubleFunction<Relay> weight :
                List.<ToDoubleFunction<Relay>>of(weights::of, weights::ofListed, weights::ofPublic)) {
            nodes.bandwidthClass(id, 0);
            double unclaimed = weight.applyAsDouble(relay);
            nodes.bandwidthClass(id, claimedClass);
            assertThat(weight.applyAsDouble(relay) / unclaimed)
                    .isCloseTo(Math.pow(countedBytesPerSecond / 65_536, 0.75), within(1e-9));
        }
    }
}
