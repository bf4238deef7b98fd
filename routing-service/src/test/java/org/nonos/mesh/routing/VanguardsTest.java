package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.wire.Decoded;

/** The second hops of a host among 40 nodes, 20 of them on the roll. */
class VanguardsTest {

    private static final long DAY = 86_400_000;

    private static final int SEED = Integer.getInteger("mesh.seed", 0);

    private final RollNode host = new RollNode(40, true, SEED);

    private static RoutingInput visit(String service, NodeId point) {
        return new RoutingInput.AcquireSet(
                MiniMesh.asker(1),
                List.of(point),
                1,
                Set.of(),
                FareOrder.USUAL,
                CircuitPurpose.SERVICE_RENDEZVOUS,
                service);
    }

    private List<List<NodeId>> paths(String service, int visits) {
        List<List<NodeId>> paths = new ArrayList<>();
        for (int i = 0; i < visits; i++) {
            host.seen.clear();
            paths.add(host.pathFor(visit(service, id(1 + i % RollNode.LISTED))));
        }
        return paths;
    }

    private static Set<NodeId> hops(List<List<NodeId>> paths, int position) {
        return paths.stream().map(path -> path.get(position)).collect(Collectors.toSet());
    }

    private Set<NodeId> secondHops(String service) {
        return hops(paths(service, 40), 1);
    }

    @Test
    @Tag("slow")
    void aThousandVisitsUseFourSecondHopsAndEveryThirdHop() {
        List<List<NodeId>> paths = paths("blog", 1_000);
        assertThat(hops(paths, 1)).hasSize(4);
        assertThat(hops(paths, 2)).hasSize(RollNode.LISTED);
        assertThat(paths).allMatch(path -> path.size() == 4);
    }

    /** Each relay in turn is the adversary, with a twentieth of the weight. It wins once it is the hop behind the guard. */
    private static double chanceToSeeTheGuard(List<List<NodeId>> paths) {
        return (double) hops(paths, 1).size() / RollNode.LISTED;
    }

    @Test
    @Tag("slow")
    void aRelayWithFivePercentSeesTheGuardOfOneServiceInFiveAndOfMostWithoutVanguards() {
        List<List<List<NodeId>>> services =
                IntStream.range(0, 40).mapToObj(it -> paths("service" + it, 32)).toList();
        Map<NodeId, Long> wins = services.stream()
                .flatMap(it -> hops(it, 1).stream())
                .collect(Collectors.groupingBy(relay -> relay, Collectors.counting()));

        assertThat(services).as("seed %d", SEED).allMatch(it -> chanceToSeeTheGuard(it) <= 0.2);
        // 8.4 of 40 are expected, with a standard deviation of 2.6.
        assertThat(wins.values()).as("no relay is favoured, seed %d", SEED).allMatch(it -> it <= 19);
        assertThat(IntStream.range(0, 10)
                        .mapToDouble(_ -> chanceToSeeTheGuard(paths("", 32)))
                        .average()
                        .orElseThrow())
                .as("without vanguards, 1 - 0.95^32 = 0.81; seed %d", SEED)
                .isBetween(0.7, 0.9);
    }

    @Test
    void everyLegToAMirrorKeepsTheVanguardsAndHidesThemBehindAFourthHop() {
        Set<NodeId> kept = secondHops("zone");
        for (int i = 0; i < 3 * RollNode.LISTED; i++) {
            List<NodeId> path = host.pathFor(new RoutingInput.AcquireSet(
                    MiniMesh.asker(1),
                    List.of(id(1 + i / 3)),
                    1,
                    Set.of(),
                    FareOrder.USUAL,
                    CircuitPurpose.MIRROR,
                    "zone",
                    Optional.empty(),
                    new TransferLeg(1 + i / 3, i % 3)));
            assertThat(path).as("seed %d", SEED).hasSizeGreaterThan(3);
            assertThat(path.get(1)).as("seed %d", SEED).isIn(kept);
        }
    }

    @Test
    void eachServiceHasItsOwnAndOtherCircuitsHaveNone() {
        assertThat(secondHops("blog")).hasSize(4).isNotEqualTo(secondHops("shop"));
        assertThat(secondHops("")).hasSizeGreaterThan(10);
    }

    @Test
    void aPointCannotLeadTheHostAwayByChoosingItsDoor() {
        Set<NodeId> kept = secondHops("blog");
        for (int door = 1; door <= RollNode.LISTED; door++) {
            host.tell(new RoutingInput.RollLineIn(
                    DoorList.signed(MiniMesh.key(100 + door), host.nowMillis(), List.of(id(door)))
                            .encode()));
            List<NodeId> path = host.pathFor(visit("blog", id(100 + door)));
            assertThat(path).hasSize(4).endsWith(id(door), id(100 + door));
            assertThat(path.get(1)).isIn(kept);
        }
    }

    @Test
    @Tag("slow")
    void theyOutlastARestartAndExpireWithinTwelveDays() {
        Set<NodeId> kept = secondHops("blog");
        host.time.passMillis(DAY / 2);
        assertThat(host.storedVanguardSets()).isOne();
        host.start();
        assertThat(secondHops("blog")).isEqualTo(kept);
        host.time.passMillis(12 * DAY);
        assertThat(host.storedVanguardSets()).as("sets with a member left").isZero();
        host.start();
        assertThat(secondHops("blog")).hasSize(4).isNotEqualTo(kept);
    }

    @Test
    void failuresLeadToTwelveAtMostAndTheFirstFourReturn() {
        Set<NodeId> kept = secondHops("blog");
        Set<NodeId> tried = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            // Two points, since one of them may be a vanguard itself.
            tried.add(failSecondHop(id(RollNode.LISTED - i % 2)));
        }
        assertThat(tried).hasSize(12);
        host.time.passMillis(600_000);
        assertThat(secondHops("blog")).isEqualTo(kept);
    }

    private NodeId failSecondHop(NodeId point) {
        host.tell(visit("blog", point));
        host.tell(new RoutingInput.AcquireCancelled(MiniMesh.asker(1)));
        RoutingEffect.CreateOrigin create =
                host.effects(RoutingEffect.CreateOrigin.class).getLast();
        byte[] reply = new CircuitHandshake(new Random(1)::nextBytes)
                .answer(
                        Envelope.decode(create.handshake())
                                .asOptional()
                                .orElseThrow()
                                .handshake(),
                        OnionKeys.of(create.firstHop(), new byte[32]),
                        List.of(VerificationString.unproven(new Realm("test")).bytes()),
                        _ -> Decoded.ok(new byte[0]),
                        MiniMesh.KEY_BYTES)
                .asOptional()
                .orElseThrow()
                .reply();
        host.tell(new RoutingInput.OriginCreated(create.handle(), reply));
        host.tell(new RoutingInput.CircuitClosed(create.handle(), CircuitEnd.TIMEOUT, 1));
        return host.effects(RoutingEffect.ExtendOrigin.class).getLast().nextHop();
    }
}
