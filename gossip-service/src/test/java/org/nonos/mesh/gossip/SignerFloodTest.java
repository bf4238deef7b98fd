package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Honest nodes pass on a flood of validly signed items, which comes in over four links at each of them. */
@Tag("slow")
class SignerFloodTest {

    private static final int HONEST = 12;
    private static final int ATTEMPTS = 36;

    @ParameterizedTest
    @EnumSource(names = {"ROLL_LINE", "OPERATOR_EVENT"})
    void itemsOfEstablishedNodesReachEverybodyThoughTheFloodsKeysHaveAgedToo(GossipKind kind) {
        assertThat(deliveredShare(kind, true)).isGreaterThanOrEqualTo(0.99);
        assertThat(deliveredShare(kind, false)).as("without reserved room").isLessThan(0.5);
    }

    private static double deliveredShare(GossipKind kind, boolean reserves) {
        GossipNetwork network = new GossipNetwork(Long.getLong("seed", 54));
        network.add(HONEST, GossipLimits.defaults());
        network.linkRandomly(4, 10, 60);
        List<GossipNetwork.Node> honest = List.copyOf(network.nodes);
        List<NodeId> keys = IntStream.range(0, 2_000)
                .mapToObj(i -> NodeId.of(ByteBuffer.allocate(32).putInt(i).array()))
                .toList();
        List<NodeId> ranked =
                Stream.concat(honest.stream().map(it -> it.id), keys.stream()).toList();
        for (GossipNetwork.Node node : honest) {
            node.tell(new GossipInput.StorersChanged(
                    Storers.NONE.with(reserves ? new EstablishedNodes(ranked) : EstablishedNodes.NONE)));
            keys.subList(0, 4).forEach(peer -> {
                node.tell(new GossipInput.LinkUp(peer, 20_000));
                send(node, peer, new GossipFrame.Hello(1, true));
            });
        }
        List<Bytes32> published = new ArrayList<>();
        for (int second = -30; second < ATTEMPTS + 15; second++) {
            for (GossipNetwork.Node node : honest) {
                keys.subList(0, 4)
                        .forEach(peer -> send(
                                node,
                                peer,
                                new GossipFrame.Push(
                                        network.random
                                                .ints(6, 0, keys.size())
                                                .mapToObj(i -> signed(network, kind, keys.get(i)))
                                                .toList(),
                                        0)));
            }
            if (second >= 0 && second < ATTEMPTS) {
                GossipNetwork.Node issuer = honest.get(second % HONEST);
                published.add(network.publish(issuer, signed(network, kind, issuer.id)));
            }
            network.run(1_000);
        }
        return published.stream().mapToLong(network::holders).sum() / (double) (ATTEMPTS * HONEST);
    }

    private static GossipItem signed(GossipNetwork network, GossipKind kind, NodeId signer) {
        return new GossipItem(
                kind,
                ByteBuffer.allocate(200)
                        .put(GossipNetwork.SIGNED)
                        .put(signer.toArray())
                        .putLong(network.random.nextLong())
                        .array());
    }

    private static void send(GossipNetwork.Node to, NodeId from, GossipFrame frame) {
        to.tell(new GossipInput.FrameIn(from, frame.message(), GossipFrameCodec.encode(frame)));
    }
}
