package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

class BeaconTargetsTest {

    private static final String ALONE = "192.0.2.1:40512";
    private static final String ONE_OF_TWO = "192.0.2.2:40512";

    private final BeaconTargets targets = new BeaconTargets(List.of(ALONE, ONE_OF_TWO, "192.0.2.2:40513"));
    private final NodeId peer = new NodeId(Bytes32.ZERO);

    @Test
    void aTargetIsToldRarelyWhileItIsLinked() {
        targets.linkUp(peer, "192.0.2.1:50000");
        assertThat(ofEightBeacons(ALONE)).isEqualTo(8 / BeaconTargets.ONE_IN);

        targets.linkDown(peer);
        assertThat(ofEightBeacons(ALONE)).isEqualTo(8);
    }

    @Test
    void oneLinkDoesNotSpeakForTwoNodesOnAHost() {
        targets.linkUp(peer, "192.0.2.2:50000");

        assertThat(ofEightBeacons(ONE_OF_TWO)).isEqualTo(8);
    }

    private long ofEightBeacons(String target) {
        return Stream.generate(targets::next)
                .limit(8)
                .filter(told -> told.contains(target))
                .count();
    }
}
