package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;
import static org.nonos.mesh.routing.MiniMesh.key;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.DoorTable;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Seniority;

/** Paths by the roll, doors, and the end of link-states. */
@Tag("slow")
class LargeMeshTest {

    private static final long HOUR = 3_600_000;

    private final RollNode node = new RollNode(40);

    private static int linkStatesInAnHour(RollNode of) {
        of.seen.clear();
        of.time.passMillis(HOUR);
        return of.effects(RoutingEffect.SignLinkState.class).size();
    }

    private List<NodeId> doors() {
        return node.effects(RoutingEffect.SignDoors.class).getLast().doors();
    }

    private void doorsOf(int of, long issuedMillis, NodeId... doors) {
        node.tell(new RoutingInput.RollLineIn(
                DoorList.signed(key(of), issuedMillis, List.of(doors)).encode()));
    }

    @Test
    void middleHopsComeFromTheWholeRollAndFromNowhereElse() {
        Set<NodeId> relays = new HashSet<>();
        NodeId guard = node.pathTo(20).getFirst();
        for (int i = 0; i < 200; i++) {
            List<NodeId> path = node.pathTo(20);
            assertThat(path).hasSize(3).startsWith(guard);
            relays.addAll(path);
        }
        assertThat(relays)
                .hasSameElementsAs(IntStream.rangeClosed(1, RollNode.LISTED)
                        .mapToObj(MiniMesh::id)
                        .toList());
    }

    @Test
    void aFloodOfDoorListsSparesTheOlderHalfAndShutsNoNewListOut() {
        DoorTable doors = new Nodes(id(0), 4).doors();
        for (int of = 1; of <= 20; of++) {
            DoorList list = DoorList.signed(key(of), 1, List.of(id(99)));
            assertThat(doors.refusal(list, 1)).isEmpty();
            doors.add(list);
        }
        assertThat(IntStream.rangeClosed(1, 20).filter(of -> doors.find(id(of)).isPresent()))
                .containsExactly(1, 2, 19, 20);
        assertThat(doors.refusal(DoorList.signed(key(3), 1, List.of(id(99))), 600_000))
                .contains("doors-full");
    }

    @Test
    void trustThatArrivesAfterTheStartCountsWithinAMinute() {
        Nodes nodes = new Nodes(id(0), 8);
        Seniority seniority = new Seniority(nodes, new FirstSeen(16), 4);
        seniority.tick(VerifiedNodes.NONE, new Clocks(0, 0));
        nodes.trust(id(17), TrustLevel.TRUSTED, 0.9);
        assertThat(seniority
                        .tick(VerifiedNodes.NONE, new Clocks(60_000, 60_000_000))
                        .map(EstablishedNodes::bestFirst))
                .contains(List.of(id(17)));
    }

    @Test
    void anEstablishedNodesNewDoorListOutlastsAFloodThatFilledTheTableWhileItSlept() {
        long now = 5 * 86_400_000L;
        Nodes nodes = new Nodes(id(0), 8);
        FirstSeen seen = new FirstSeen(16);
        IntStream.rangeClosed(1, 16).forEach(of -> seen.saw(id(of), of));
        nodes.trust(id(17), TrustLevel.TRUSTED, 0.9);
        assertThat(new Seniority(nodes, seen, 4)
                        .tick(VerifiedNodes.NONE, new Clocks(now, 0))
                        .orElseThrow()
                        .bestFirst())
                .containsExactly(id(17), id(1), id(2), id(3));
        for (int of : List.of(1, 17, 2, 18)) {
            DoorList list = DoorList.signed(key(of), now - 600_000, List.of(id(99)));
            assertThat(nodes.doors().refusal(list, now).isEmpty()).isEqualTo(of != 18);
            nodes.doors().add(list);
            IntStream.range(20, 40).forEach(it -> nodes.doors().add(DoorList.signed(key(it), now, List.of(id(99)))));
        }
        assertThat(IntStream.range(1, 40)
                        .filter(of -> nodes.doors().find(id(of)).isPresent()))
                .hasSize(8)
                .contains(1, 2, 17)
                .doesNotContain(18);
    }

    @Test
    void aNodeWithoutALineIsReachedByTheDoorsOfItsNewestList() {
        assertThat(node.pathTo(30)).isEmpty();
        doorsOf(30, node.nowMillis(), id(15), id(16));
        doorsOf(30, node.nowMillis() - 1, id(17));
        assertThat(node.pathTo(30, id(15))).hasSize(4).endsWith(id(16), id(30));
        assertThat(node.pathTo(30, id(15), id(16))).isEmpty();
    }

    @Test
    void forgedAndEndedListsAndDoorsThatAreNotListedGiveNoPath() {
        byte[] forged =
                DoorList.signed(key(30), node.nowMillis(), List.of(id(15))).encode();
        forged[forged.length - 1] ^= 1;
        node.tell(new RoutingInput.RollLineIn(forged));
        doorsOf(31, node.nowMillis() - DoorList.LIFE_MILLIS + 1_000, id(15));
        doorsOf(32, node.nowMillis(), id(33));
        assertThat(node.pathTo(31)).hasSize(4);
        node.time.passMillis(180_000);
        IntStream.of(30, 31, 32).forEach(far -> assertThat(node.pathTo(far)).isEmpty());
    }

    @Test
    void inAFullTableKnownNodesListsDisplaceThoseOfStrangers() {
        Nodes nodes = new Nodes(id(0), 2);
        nodes.linkUp(id(4), RollNode.address(4));
        for (int of = 1; of <= 4; of++) {
            DoorList list = DoorList.signed(key(of), 1, List.of(id(9)));
            if (nodes.doors().refusal(list, 600_000).isEmpty()) {
                nodes.doors().add(list);
            }
        }
        assertThat(IntStream.rangeClosed(1, 4)
                        .filter(of -> nodes.doors().find(id(of)).isPresent()))
                .containsExactly(1, 4);
    }

    @Test
    void doorsAreNoGuardsAndOutlastARestart() {
        assertThat(doors()).hasSize(3).doesNotContainAnyElementsOf(node.guards());
        node.seen.clear();
        node.start();
        assertThat(node.effects(RoutingEffect.SignDoors.class)).isEmpty();
    }

    @Test
    void aDoorThatIsLostIsDialledAndThenReplaced() {
        List<NodeId> before = doors();
        node.seen.clear();
        node.tell(new RoutingInput.LinkDown(before.getFirst()));
        node.time.passMillis(11_000);
        assertThat(node.effects(RoutingEffect.Dial.class))
                .extracting(RoutingEffect.Dial::peer)
                .containsOnlyOnce(before.getFirst());
        assertThat(doors()).hasSize(3).containsAll(before.subList(1, 3)).doesNotContain(before.getFirst());
    }

    @Test
    void aListIsRenewedUntilTheNodeHasALine() {
        RollNode reached = new RollNode(40);
        reached.tell(new RoutingInput.Reached(List.of(new Endpoint("12.0.0.1", 40_512)), true));
        for (RollNode each : List.of(node, reached)) {
            each.seen.clear();
            each.time.passMillis(40 * HOUR);
        }
        assertThat(node.effects(RoutingEffect.SignDoors.class)).hasSize(1);
        assertThat(reached.effects(RoutingEffect.SignDoors.class)).isEmpty();
    }

    @Test
    void linkStatesEndFromTwentyFourNodesOn() {
        assertThat(linkStatesInAnHour(new RollNode(23)))
                .as("one every 18 minutes")
                .isEqualTo(3);
        assertThat(linkStatesInAnHour(new RollNode(24))).isZero();
    }

    @Test
    void whoStartsAgainWithALongRollSignsNoLinkState() {
        IntStream.range(100, 170).forEach(relay -> node.line(relay, RollNode.address(relay)));
        node.time.passMillis(180_000);
        node.seen.clear();

        node.start();

        assertThat(node.effects(RoutingEffect.SignLinkState.class)).isEmpty();
    }

    @Test
    void aLongListOfStorersIsToldAnewForManyChangesOrAfterAnHour() {
        IntStream.range(100, 170).forEach(relay -> node.line(relay, RollNode.address(relay)));
        node.time.passMillis(180_000);
        node.seen.clear();

        node.line(170, RollNode.address(170));
        node.time.passMillis(HOUR / 2);
        assertThat(node.effects(RoutingEffect.StorersChanged.class)).isEmpty();
        node.time.passMillis(HOUR);
        assertThat(node.effects(RoutingEffect.StorersChanged.class)).hasSize(1);

        IntStream.range(171, 180).forEach(relay -> node.line(relay, RollNode.address(relay)));
        node.time.passMillis(180_000);
        assertThat(node.effects(RoutingEffect.StorersChanged.class)
                        .getLast()
                        .storers()
                        .all())
                .hasSize(100);
    }

    @Test
    void aQuietNodeNeedsFewTicksAndLeavingOutTheRestChangesNothing() {
        RollNode ticked = new RollNode(40, false);
        for (RollNode each : List.of(node, ticked)) {
            each.time.passMillis(100);
            each.tell(new RoutingInput.Acquire(MiniMesh.asker(1), id(20), Set.of()));
            each.tell(new RoutingInput.LinkWanted(id(15)));
            each.tell(new RoutingInput.LinkDown(id(3)));
            each.time.passMillis(2 * HOUR);
        }
        assertThat(node.timeline).isEqualTo(ticked.timeline);

        long before = node.time.planned();
        node.time.passMillis(HOUR);
        assertThat(node.time.planned() - before).isLessThan(40);
    }

    @Test
    void theFewWhoIntroducedThemselvesGainNothingWhereOnePeerIntroducedAllOthers() {
        IntStream.range(8, 40).forEach(other -> node.tell(new RoutingInput.Introduced(id(other), id(7))));

        assertThat(IntStream.range(0, 200).mapToObj(_ -> node.pathTo(20).get(1)).distinct())
                .hasSize(RollNode.LISTED - 2);
    }

    @Test
    void aLineOrADoorListIsEnoughForAPath() {
        node.line(50, RollNode.address(50));
        doorsOf(51, node.nowMillis(), id(50));

        assertThat(node.pathTo(50)).hasSize(3);
        assertThat(node.pathTo(51)).hasSize(4).endsWith(id(50), id(51));
    }

    @Test
    void privateAddressesOfRecordsAreOneNetworkOnlyWhileTheMeshIs() {
        Nodes nodes = new Nodes(id(0), 8);
        nodes.record(id(1), new byte[32], List.of("192.168.1.5:1"));
        assertThat(nodes.find(id(1)).orElseThrow().subnet()).isPresent();

        nodes.linkUp(id(2), RollNode.address(2));
        assertThat(nodes.find(id(1)).orElseThrow().subnet()).isEmpty();
    }
}
