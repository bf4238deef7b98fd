package org.nonos.mesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.catalogue.Tables;

/** Each node has published one capsule, and the two have then lost their link. */
class UnconfirmedClockTest {
    private static final long DAY = 86_400_000;

    private final SimulatedMesh mesh = new SimulatedMesh(1, 2);
    private final Node node = mesh.nodes.getFirst();
    private final Node peer = mesh.nodes.getLast();
    private boolean confirmed = true;
    private byte[] firstOffer;

    @BeforeEach
    void publish() {
        node.core.checkClockWith(_ -> confirmed);
        mesh.linkAll();
        node.publish("own", new byte[] {1});
        peer.publish("other", new byte[] {2});
        mesh.run(10_000);
        mesh.cut(node, peer);
        firstOffer = node.stored(Tables.HELD).getFirst();
        confirmed = false;
    }

    private List<Integer> manifestsAndReceipts() {
        return List.of(node.roots().manifests(), node.roots().receipts());
    }

    private boolean hasRenewedItsOffer() {
        return !Arrays.equals(node.stored(Tables.HELD).getFirst(), firstOffer);
    }

    @ParameterizedTest(name = "started again: {0}")
    @ValueSource(booleans = {false, true})
    void aClockThatIsAheadDeletesAndRenewsNothing(boolean restarted) {
        node.setClockAhead(40 * DAY);
        if (restarted) {
            node.restart();
            node.core.checkClockWith(_ -> confirmed);
        }
        mesh.run(130_000);
        node.setClockAhead(0);
        mesh.run(1_000);

        assertThat(manifestsAndReceipts()).containsExactly(2, 2);
        assertThat(mesh.agree()).isTrue();
        assertThat(hasRenewedItsOffer()).isFalse();
    }

    @Test
    void afterALongSleepRecordsExpireAndOffersAreRenewedAsSoonAsTheClockIsConfirmed() {
        node.setClockAhead(40 * DAY);
        mesh.run(1_000);

        confirmed = true;
        mesh.run(1_000);

        assertThat(node.roots().manifests()).isOne();
        assertThat(node.storedReceipts()).hasSize(1);
        assertThat(hasRenewedItsOffer()).isTrue();
    }

    @Test
    void aNodeWithoutPeersExpiresRecordsByTheTimeForWhichItRuns() {
        node.setClockAhead(40 * DAY);
        mesh.run(1_000);
        assertThat(node.roots().roots().receipts())
                .isEqualTo(peer.roots().roots().receipts());
        Bytes32 pending = node.roots().roots().receipts();

        mesh.runDays(1);

        assertThat(node.roots().roots().receipts())
                .isNotEqualTo(pending)
                .isEqualTo(peer.roots().roots().receipts());
        assertThat(hasRenewedItsOffer()).isTrue();
    }

    @Test
    void twoNodesWhoseClocksHaveGoneBackTogetherKeepTheirReceipts() {
        SimulatedMesh pair = new SimulatedMesh(2, 2);
        Node publisher = pair.nodes.getFirst();
        pair.lifetimeCycles = 40 * SimulatedMesh.CYCLES.perDay();
        pair.cut(publisher, pair.nodes.getLast());
        pair.nodes.forEach(it -> it.setClockAhead(20 * DAY));
        publisher.publish("lasting", new byte[] {3});
        pair.run(1_000);
        Bytes32 pending = publisher.roots().roots().receipts();

        publisher.core.checkClockWith(_ -> false);
        pair.nodes.forEach(it -> it.setClockAhead(0));
        pair.linkAll();
        pair.run(2_000);

        assertThat(publisher.roots().peers()).hasSize(1);
        assertThat(publisher.roots().roots().receipts()).isEqualTo(pending);
    }
}
