package org.nonos.mesh.state.holding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateInput;

class RunningLeaseTest {

    private static final Bytes32 CAPSULE = Hashes.sha256();

    private final SimulatedMesh mesh = new SimulatedMesh(7, 1);
    private final SimulatedMesh.Node node = mesh.nodes.getFirst();

    private void report(long sinceMillis, long leaseMillis) {
        long until = leaseMillis == 0 ? 0 : mesh.now() + leaseMillis;
        node.step(new StateInput.ReportRunning(new Running(CAPSULE, CAPSULE, sinceMillis, false, until), _ -> true));
    }

    private List<Running> running() {
        return node.ask(StateInput.AskRunning::new);
    }

    @Test
    void aLeaseIsRenewedOutlastsARestartAndEnds() {
        report(1, 10_000);
        mesh.run(8_000);
        report(2, 10_000);
        node.restart();
        mesh.run(9_000);
        assertThat(running()).extracting(Running::sinceMillis).containsExactly(1L);
        mesh.run(2_000);
        assertThat(running()).isEmpty();
        node.restart();
        assertThat(running()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, -10})
    void aJumpOfTheClockNeitherEndsNorProlongsALease(int hours) {
        report(1, 10_000);
        node.setClockAhead(hours * 3_600_000L);
        mesh.run(9_000);
        assertThat(running()).hasSize(1);
        mesh.run(2_000);
        assertThat(running()).isEmpty();
    }

    @Test
    void aReportWithoutALeaseStays() {
        report(1, 10_000);
        report(2, 0);
        node.restart();
        mesh.run(20_000);
        assertThat(running()).containsExactly(new Running(CAPSULE, CAPSULE, 2));
    }
}
