package org.nonos.mesh.state.holding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Records;

/** The same node lives twice through the same releases, once idle and once as their follower. Its peers must see no difference. */
class HiddenFollowerTest {

    private static final int BYTES = 200_000;

    private enum Role {
        IDLE,
        HIDDEN_FOLLOWER,
        PUBLIC_HOST
    }

    @Test
    void aHiddenFollowerSignsAnnouncesAndAnswersWhatAnIdleNodeDoes() {
        List<String> idle = shownAs(Role.IDLE);
        assertThat(shownAs(Role.HIDDEN_FOLLOWER)).isEqualTo(idle);
        assertThat(shownAs(Role.PUBLIC_HOST))
                .as("the comparison does notice a public site")
                .isNotEqualTo(idle);
    }

    @Test
    void whatRelease040StoredAsRunningStaysOutOfTheRoot() {
        Node node = new SimulatedMesh(76, 1).nodes.getFirst();
        Bytes32 idleRoot = node.roots().roots().root();
        Bytes32 site = node.id().key();
        node.store.restore(List.of(Write.put(
                "running", site.toArray(), new ByteWriter().bytes32(site).i64(1).toArray())));
        node.restart();
        assertThat(node.ask(StateInput.AskRunning::new)).containsExactly(new Running(site, site, 1, true));
        assertThat(node.roots().roots().root()).isEqualTo(idleRoot);

        for (boolean hidden : List.of(false, true)) {
            node.step(new StateInput.ReportRunning(new Running(site, site, 1, hidden), _ -> true));
            node.restart();
            assertThat(node.roots().roots().root().equals(idleRoot)).isEqualTo(hidden);
        }
    }

    /** The node's quota holds a listed copy and two releases. The fifth release would fit only in place of the listed copy. */
    private static List<String> shownAs(Role role) {
        SimulatedMesh mesh = new SimulatedMesh(76, 2);
        Node publisher = mesh.nodes.get(0);
        Node node = mesh.nodes.get(1);
        node.roomBytes = 3 * BYTES;
        node.hasQuota = true;
        mesh.linkAll();
        List<Bytes32> capsules = new ArrayList<>(List.of(publisher.publish("listed", new byte[BYTES])));
        mesh.run(2_000);
        node.step(SimulatedMesh.fetch(capsules.getFirst()));
        mesh.run(28_000);

        List<String> shown = new ArrayList<>();
        for (int release = 1; release <= 5; release++) {
            capsules.add(publisher.publish("site", new byte[release == 5 ? 2 * BYTES - release : BYTES - release]));
            mesh.run(10_000);
            node.seen.clear();
            if (role != Role.IDLE) {
                takeNewest(mesh, node, capsules.subList(1, capsules.size()), role == Role.HIDDEN_FOLLOWER);
                assertThat(node.holds(capsules.getLast())).isEqualTo(release < 5);
            } else {
                mesh.run(20_000);
            }
            mesh.run(150_000);
            shown.addAll(shown(node, capsules));
        }
        node.seen.clear();
        node.restart();
        mesh.nodes.forEach(each -> each.setClockAhead((Catalogue.MANIFEST_DAYS + 2) * 86_400_000L));
        publisher.gatewayAway = true;
        mesh.run(20_000);
        node.seen.removeIf(StateEffect.SendFrame.class::isInstance);
        shown.addAll(shown(node, capsules));
        return shown;
    }

    private static void takeNewest(SimulatedMesh mesh, Node node, List<Bytes32> releases, boolean hidden) {
        Bytes32 next = releases.getLast();
        List<Bytes32> earlier = releases.reversed().subList(1, releases.size());
        Set<Bytes32> current = Set.copyOf(earlier.stream().limit(1).toList());
        node.step(new StateInput.Claim(
                "follow:site",
                Set.copyOf(releases.reversed().stream().limit(2).toList()),
                Set.copyOf(earlier.stream().skip(1).limit(1).toList()),
                _ -> true));
        node.step(new StateInput.Fetch(next, FetchOptions.DEFAULT, true, true, Long.MAX_VALUE, _ -> true));
        mesh.run(20_000);
        if (node.holds(next)) {
            node.step(new StateInput.ReportRunning(new Running(next, next, 1, hidden), _ -> true));
            current.forEach(id -> node.step(new StateInput.RemoveRunning(id, _ -> true)));
            node.step(new StateInput.Claim("follow:site", Set.of(next), current, _ -> true));
        }
    }

    /** Frames are sent at random times, so the cycle that they begin with is left out and each content counts once. */
    private static List<String> shown(Node node, List<Bytes32> capsules) {
        HexFormat hex = HexFormat.of();
        Set<String> frames = new LinkedHashSet<>();
        List<String> shown = new ArrayList<>();
        for (StateEffect effect : node.seen) {
            switch (effect) {
                case StateEffect.SendFrame frame ->
                    frames.add(hex.formatHex(frame.payload(), 1 + Long.BYTES, frame.payload().length));
                case StateEffect.Gossip item -> shown.add(item.kind() + " " + hex.formatHex(item.payload()));
                case StateEffect.Advertise _,
                        StateEffect.IssueSeeded _,
                        StateEffect.IssuePublished _,
                        StateEffect.Accuse _,
                        StateEffect.Penalise _ -> shown.add(effect.toString());
                default -> {}
            }
        }
        shown.addAll(frames);
        shown.add(node.roots().roots().toString());
        shown.add(node.ask(StateInput.AskListed::new).toString());
        capsules.stream()
                .skip(1)
                .flatMap(HiddenFollowerTest::questions)
                .forEach(question -> node.core.step(
                        new StateInput.ServeRequest(1, StreamCodec.encode(question)), node.host.clocks(), effect -> {
                            if (effect instanceof StateEffect.ServeReply(long _, byte[] reply)) {
                                shown.add(hex.formatHex(reply));
                            }
                        }));
        return shown;
    }

    private static Stream<StreamMessage> questions(Bytes32 capsule) {
        return Stream.of(
                new StreamMessage.GetRecords(1, Records.MANIFESTS, List.of(capsule)),
                new StreamMessage.GetAbout(1, Records.RECEIPTS, capsule),
                new StreamMessage.GetAbout(1, Records.HOLDERS, capsule),
                new StreamMessage.GetShard(1, capsule, 0, 0),
                new StreamMessage.GetIndex(1, capsule, 0),
                new StreamMessage.GetPadding(1, capsule));
    }
}
