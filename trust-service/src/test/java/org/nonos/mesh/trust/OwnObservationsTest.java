package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.trust.EvidenceClass;

class OwnObservationsTest {

    @Test
    void proversOfFreeReceiptsAreEvictedBeforeAFormerPeer() {
        OwnObservations seen = new OwnObservations(2, 1_000_000);
        seen.add(new Observation(Nodes.id(1), EvidenceClass.UPTIME, 1, 0, ""), 0, 0);
        seen.add(new Observation(Nodes.id(2), EvidenceClass.PROOF, 1, 0, ""), 0, 1_000);
        assertThat(seen.evict(_ -> true)).contains(Nodes.id(2));
    }
}
