package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.LegState;
import org.nonos.mesh.state.api.StateInput;

/** A holder whose answers never finish. Arriving bytes keep its leg, but not without end. */
class TricklingHolderTest {

    @ParameterizedTest
    @CsvSource({"0, 14, 32", "4059, 120, 152", "1, 120, 152"})
    void aLegOutlastsItsTimeoutOnlyWhileBytesArrive(int bytesPerSecond, int minSeconds, int maxSeconds) {
        SimulatedMesh mesh = new SimulatedMesh(1, 2);
        Node holder = mesh.nodes.get(0);
        Node reader = mesh.nodes.get(1);
        mesh.linkAll();
        Bytes32 capsule = holder.publishZeros(1);
        mesh.run(5_000);
        holder.silent = true;
        reader.step(SimulatedMesh.fetch(capsule, FetchOptions.DEFAULT.over(1)));

        int seconds = 0;
        do {
            mesh.run(1_000);
            if (bytesPerSecond > 0) {
                reader.step(new StateInput.SessionProgress(reader.legSessions.getFirst(), bytesPerSecond));
            }
        } while (++seconds < 600 && reader.transfer().legs().getFirst().state() != LegState.LOST);

        assertThat(seconds).isBetween(minSeconds, maxSeconds);
    }
}
