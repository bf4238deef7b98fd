package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.LimitsBuilder;
import org.nonos.mesh.state.api.StateInput;

/** Checks what only a large capsule meets, with small limits and in virtual time. */
@Tag("slow")
class LargeFetchTest {
    private static final int GET_SHARD = 8;
    private static final int GET_INDEX = 13;

    private final SimulatedMesh mesh = new SimulatedMesh(20, 2);
    private final Node holder = mesh.nodes.get(0);
    private final Node fetcher = mesh.nodes.get(1);

    @Test
    void aLongCheckOfTheDiskShowsProgressAndUsesUpNoTries() {
        mesh.linkAll();
        Bytes32 capsule = holder.publishZeros(4);
        mesh.run(5_000);
        fetcher.findMillis = 600_000;
        fetcher.step(SimulatedMesh.fetch(capsule));
        fetcher.step(new StateInput.ContentRead(capsule, 77));
        assertThat(fetcher.transfer().progress().checkedBytes()).isEqualTo(77);
        for (int round = 0; round < 20; round++) {
            // The holder closes idle streams.
            List.copyOf(fetcher.legSessions).forEach(fetcher::breakLeg);
            mesh.run(30_000);
        }
        mesh.run(5_000);

        assertThat(fetcher.holds(capsule)).isTrue();
        assertThat(fetcher.transfer().progress().checkedBytes()).isZero();
    }

    @Test
    void anIndexThatExceedsOneBatchIsSearchedInTurns() {
        // With one open generation, a batch has eight pages of 128 generations.
        fetcher.limits = new LimitsBuilder()
                .maxManifests(100)
                .maxReceipts(100)
                .maxHolders(100)
                .maxRunning(8)
                .maxGenerations(1)
                .build();
        fetcher.restart();
        mesh.linkAll();
        Bytes32 previous = holder.publish("zeros", new byte[ShardLayout.CHUNK_BYTES]);
        Bytes32 next = holder.publishZeros(8 * 128 + 3);
        mesh.run(5_000);
        fetcher.step(SimulatedMesh.fetch(previous));
        mesh.run(5_000);
        fetcher.seen.clear();
        fetcher.searchMillis = 5_000;

        fetcher.step(SimulatedMesh.fetch(next));
        mesh.run(4_000);
        assertThat(fetcher.requests(GET_INDEX)).isEqualTo(8);
        mesh.run(10_000);

        assertThat(fetcher.holds(next)).isTrue();
        assertThat(fetcher.requests(GET_INDEX)).isEqualTo(9);
        assertThat(fetcher.requests(GET_SHARD)).isZero();
    }
}
