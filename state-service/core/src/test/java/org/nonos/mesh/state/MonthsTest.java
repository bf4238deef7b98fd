package org.nonos.mesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.TransferState;

/** What a mesh still has after months, in virtual time. */
@Tag("slow")
class MonthsTest {

    private static final long SEED = 51;

    private final SimulatedMesh mesh = new SimulatedMesh(SEED, 5);

    @Test
    void whoJoinsAfterMonthsFindsVerifiesAndFetchesWhatIsStillHeld() {
        Node publisher = mesh.nodes.get(0);
        Node holder = mesh.nodes.get(1);
        Node newcomer = mesh.nodes.get(2);
        byte[] content = new byte[300_000];
        new Random(SEED).nextBytes(content);
        mesh.link(publisher, holder);
        Bytes32 capsule = publisher.publish("old", content);
        mesh.run(2_000);
        holder.step(SimulatedMesh.fetch(capsule));
        mesh.run(20_000);
        mesh.cut(publisher, holder);
        mesh.nodes.stream().filter(node -> node != holder).forEach(node -> node.host.kill());
        mesh.runDays(120);

        newcomer.restart();
        newcomer.receipts.knowsRings = false;
        mesh.gossip = false;
        mesh.link(holder, newcomer);
        mesh.run(30_000);
        newcomer.step(SimulatedMesh.fetch(capsule));
        mesh.run(30_000);

        assertThat(newcomer.transfer().state())
                .as(newcomer.transfer().failure())
                .isEqualTo(TransferState.DONE);
        assertThat(newcomer.content(capsule, content.length)).isEqualTo(content);
        assertThat(newcomer.storedReceipts())
                .as("the publisher's own")
                .singleElement()
                .satisfies(receipt -> assertThat(
                                new FakeReceipts().reread(receipt).asOptional())
                        .hasValueSatisfying(facts -> assertThat(facts.prover()).contains(publisher.id())));
    }

    @Test
    void aPartitionOfWeeksHealsToTheUnion() {
        List<Node> left = mesh.nodes.subList(0, 2);
        List<Node> right = mesh.nodes.subList(2, 5);
        for (List<Node> part : List.of(left, right)) {
            part.forEach(a -> part.stream().filter(b -> a != b).forEach(b -> mesh.link(a, b)));
        }
        for (int week = 0; week < 7; week++) {
            left.getFirst().publish("left " + week, new byte[] {1, (byte) week});
            right.getLast().publish("right " + week, new byte[] {2, (byte) week});
            mesh.runDays(7);
        }
        mesh.gossip = false;
        mesh.link(left.getLast(), right.getFirst());
        mesh.run(120_000);

        assertThat(mesh.agree()).isTrue();
        assertThat(mesh.nodes)
                .allSatisfy(node -> assertThat(node.roots().manifests()).isEqualTo(14));
    }
}
