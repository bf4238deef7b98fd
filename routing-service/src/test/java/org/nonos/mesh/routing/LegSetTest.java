package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.asker;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;

/** Circuits for one transfer, from node 0. */
class LegSetTest {

    @Test
    void whereTheMeshAllowsNoRelayIsShared() {
        for (int seed = 1; seed <= 5; seed++) {
            MiniMesh mesh = new MiniMesh(9, seed);
            LentSet set = acquire(mesh, 3, Set.of(), 8);
            assertThat(set.legs()).as("seed " + seed).hasSize(3);
            assertThat(relays(set)).hasSize(6).doesNotHaveDuplicates();
            assertThat(set.disjointness()).isEqualTo("3 legs, no relay shared");
            set.legs().forEach(leg -> {
                assertThat(leg.path().hops()).hasSize(3).endsWith(id(8));
                assertThat(leg.path().reduced()).isFalse();
                mesh.assertKeysAgree(leg.handle());
            });
        }
    }

    @Test
    @Tag("slow")
    void circuitsThatStandAlreadyBecomeLegsOnlyIfTheyShareNoRelay() {
        for (int seed = 1; seed <= 20; seed++) {
            MiniMesh mesh = new MiniMesh(9, seed);
            List<Long> standing = new ArrayList<>();
            for (int request = 0; request < 4; request++) {
                standing.addAll(handles(acquire(mesh, 1, Set.of(), 8)));
            }
            standing.forEach(handle -> mesh.give(0, new RoutingInput.Release(handle, CircuitOutcome.WORKED)));
            LentSet set = acquire(mesh, 3, Set.of(), 8);
            assertThat(set.legs()).as("seed " + seed).hasSize(3);
            assertThat(relays(set)).as("seed " + seed).hasSize(6).doesNotHaveDuplicates();
        }
    }

    @Test
    @Tag("slow")
    void onlyAPublicFetchSharesRelaysToAvoidTheSlowOnes() {
        MiniMesh mesh = new MiniMesh(9, 1);
        List<NodeId> slow = List.of(id(2), id(5));
        for (int peer = 0; peer < 9; peer++) {
            for (int node = 0; node < 9; node++) {
                mesh.give(
                        node, new RoutingInput.LinkProbed(id(peer), slow.contains(id(peer)) ? 500_000 : 4_000_000, 0));
            }
        }
        mesh.pass(15_000);
        assertThat(relays(acquire(mesh, 3, Set.of(), 8))).containsAnyElementsOf(slow);

        mesh.forgetSeen();
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        MiniMesh.asker(1),
                        List.of(id(8)),
                        3,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.GENERAL,
                        "",
                        Optional.empty(),
                        TransferLeg.NONE,
                        Secrecy.ANNOUNCED));
        mesh.pass(500);

        assertThat(relays(mesh.lentSets(0).getLast())).hasSize(6).doesNotContainAnyElementsOf(slow);
    }

    @Test
    @Tag("slow")
    void theLegsOfAPublicFetchAreSpreadOverAllRelaysAndBeginAtItsGuards() {
        for (int seed = 1; seed <= 3; seed++) {
            MiniMesh mesh = new MiniMesh(9, seed);
            List<LentCircuit> legs = IntStream.rangeClosed(1, 8)
                    .mapToObj(source -> leg(mesh, true, source))
                    .toList();

            Map<NodeId, Long> uses = legs.stream()
                    .flatMap(leg -> leg.path().relays().stream())
                    .collect(Collectors.groupingBy(relay -> relay, Collectors.counting()));
            assertThat(uses.values()).as("seed " + seed).hasSize(8).allMatch(count -> count <= 3);
            assertThat(legs).noneMatch(leg -> leg.path().reduced());
            assertThat(legs.stream().map(leg -> leg.path().hops().getFirst()).distinct())
                    .hasSizeLessThanOrEqualTo(4);
        }
    }

    @Test
    void legsAndSingleCircuitsNeverTakeEachOthersPlace() {
        MiniMesh mesh = new MiniMesh(9, 2);
        long leg = handles(acquire(mesh, 1, Set.of(), 8)).getFirst();
        long single = mesh.acquire(20, 7, Set.of()).handle();
        List.of(leg, single).forEach(handle -> mesh.give(0, new RoutingInput.Release(handle, CircuitOutcome.WORKED)));

        assertThat(mesh.acquire(21, 8, Set.of()).handle()).isNotEqualTo(leg);
        assertThat(handles(acquire(mesh, 1, Set.of(), 7))).doesNotContain(single);
    }

    @Test
    void publicFetchesShareCircuitsWithEachOtherAndWithNothingElse() {
        MiniMesh mesh = new MiniMesh(9, 2);
        long announced = usedOnce(mesh, true, 8);
        long unlisted = usedOnce(mesh, false, 7);

        assertThat(usedOnce(mesh, true, 8)).isEqualTo(announced);
        assertThat(usedOnce(mesh, false, 7)).isEqualTo(unlisted);
        assertThat(usedOnce(mesh, false, 8)).isNotEqualTo(announced);
        assertThat(usedOnce(mesh, true, 7)).isNotEqualTo(unlisted);
        assertThat(mesh.acquire(20, 8, Set.of()).handle()).isNotEqualTo(announced);
    }

    private static long usedOnce(MiniMesh mesh, boolean announced, int destination) {
        long handle = leg(mesh, announced, destination).handle();
        mesh.give(0, new RoutingInput.Release(handle, CircuitOutcome.WORKED));
        return handle;
    }

    private static LentCircuit leg(MiniMesh mesh, boolean announced, int destination) {
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        asker(1),
                        List.of(id(destination)),
                        1,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.GENERAL,
                        "",
                        Optional.empty(),
                        TransferLeg.NONE,
                        Secrecy.ofFetch(announced)));
        return mesh.lentSets(0).getLast().legs().getFirst();
    }

    @Test
    void circuitsOfASetServeTheNextOne() {
        MiniMesh mesh = new MiniMesh(9, 2);
        List<Long> first = handles(acquire(mesh, 3, Set.of(), 8));
        first.forEach(handle -> mesh.give(0, new RoutingInput.Release(handle, CircuitOutcome.WORKED)));
        LentSet second = acquire(mesh, 3, Set.of(), 8);
        assertThat(handles(second)).hasSize(3).containsAnyElementsOf(first);
        assertThat(relays(second)).hasSize(6).doesNotHaveDuplicates();
    }

    @Test
    void inASmallerMeshFirstHopsDifferAndTheSetSaysThatRelaysAreShared() {
        MiniMesh mesh = new MiniMesh(5, 3);
        LentSet set = acquire(mesh, 3, Set.of(), 4);
        assertThat(set.legs()).hasSize(3);
        assertThat(set.legs().stream().map(leg -> leg.path().hops().getFirst()).distinct())
                .hasSize(3);
        assertThat(set.legs().stream().map(leg -> leg.path().hops()).distinct()).hasSize(3);
        assertThat(set.disjointness()).isEqualTo("3 legs, distinct first hops, later relays shared");
    }

    @Test
    void aLegThatWouldHideLessThanASingleCircuitIsLeftOut() {
        MiniMesh mesh = new MiniMesh(3, 3);
        LentSet set = acquire(mesh, 3, Set.of(), 2);
        assertThat(set.legs()).hasSize(1);
        assertThat(set.legs().getFirst().path().hops()).containsExactly(id(1), id(2));
        assertThat(set.disjointness()).isEqualTo("1 of 3 legs");
    }

    @Test
    void legsEndAtTheGivenDestinationsInTurn() {
        MiniMesh mesh = new MiniMesh(9, 4);
        LentSet set = acquire(mesh, 4, Set.of(), 7, 8);
        assertThat(set.legs())
                .extracting(leg -> leg.path().destination())
                .containsExactlyInAnyOrder(id(7), id(8), id(7), id(8));
    }

    @Test
    void anUnknownDestinationCostsItsLegsOnly() {
        MiniMesh mesh = new MiniMesh(9, 4);
        LentSet set = acquire(mesh, 2, Set.of(), 77, 8);
        assertThat(set.legs()).extracting(leg -> leg.path().destination()).containsExactly(id(8));
        mesh.give(0, new RoutingInput.AcquireSet(asker(2), List.of(id(77)), 2, Set.of()));
        assertThat(mesh.refusals(0)).containsExactly("destination-unknown");
    }

    @Test
    void aReplacementKeepsClearOfTheLegsThatStand() {
        MiniMesh mesh = new MiniMesh(9, 5);
        LentSet set = acquire(mesh, 2, Set.of(), 8);
        Set<NodeId> standing = new HashSet<>(relays(set));
        mesh.give(0, new RoutingInput.AcquireSet(asker(2), List.of(id(8)), 1, standing));
        LentSet one = mesh.lentSets(0).getLast();
        assertThat(relays(one)).hasSize(2).doesNotContainAnyElementsOf(standing);
        assertThat(one.disjointness()).isEqualTo("1 leg");
    }

    @Test
    void aReplacementSharesARelayRatherThanHideLess() {
        MiniMesh mesh = new MiniMesh(5, 5);
        LentSet set = acquire(mesh, 1, Set.of(id(1), id(2), id(3)), 4);
        assertThat(set.legs().getFirst().path().hops()).hasSize(3).endsWith(id(4));
        assertThat(set.legs().getFirst().path().reduced()).isFalse();
    }

    @Test
    void aRelayThatDiesWhileTheSetIsBuiltIsReplacedOrItsLegIsLeftOutInTime() {
        for (int seed = 1; seed <= 6; seed++) {
            MiniMesh mesh = new MiniMesh(9, seed);
            mesh.kill(1 + seed % 7);
            mesh.give(0, new RoutingInput.AcquireSet(asker(1), List.of(id(8)), 3, Set.of()));
            mesh.pass(MiniMesh.LIMITS.acquireMillis());
            LentSet set = mesh.lentSets(0).getFirst();
            assertThat(set.legs()).as("seed " + seed).hasSizeGreaterThanOrEqualTo(2);
            assertThat(relays(set)).doesNotContain(id(1 + seed % 7)).doesNotHaveDuplicates();
        }
    }

    @Test
    void aLegThatIsReadyNeedNotWaitForOneWhoseDestinationIsSilent() {
        MiniMesh mesh = new MiniMesh(9, 4);
        mesh.kill(7);
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        asker(1),
                        List.of(id(7), id(8)),
                        2,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.GENERAL,
                        "",
                        Optional.of(asker(2))));

        assertThat(mesh.lentTo(2).orElseThrow().path().destination()).isEqualTo(id(8));
        assertThat(mesh.lentSets(0)).isEmpty();
        mesh.pass(3_000);
        assertThat(mesh.lent(0)).hasSize(1);
        assertThat(mesh.lentSets(0)).containsExactly(new LentSet(List.of(), "1 of 2 legs"));
    }

    @Test
    void whoeverGoesWhileTheSetIsBuiltLeavesNoCircuitLent() {
        MiniMesh mesh = new MiniMesh(9, 6);
        mesh.kill(1, 2, 3);
        mesh.give(0, new RoutingInput.AcquireSet(asker(1), List.of(id(8)), 4, Set.of()));
        mesh.give(0, new RoutingInput.AcquireCancelled(asker(1)));
        mesh.pass(20_000);
        assertThat(mesh.lentSets(0)).isEmpty();
        mesh.give(0, new RoutingInput.Describe(asker(5)));
        assertThat(mesh.described(0).circuits()).noneMatch(CircuitDescription::leased);
    }

    @Test
    void aSuspectIsBlamedOnceAndKeptClearOf() {
        MiniMesh mesh = new MiniMesh(9, 7);
        LentCircuit leg = acquire(mesh, 1, Set.of(), 8).legs().getFirst();
        NodeId suspect = leg.path().hops().get(1);
        mesh.give(0, new RoutingInput.Release(leg.handle(), CircuitOutcome.SPENT, Optional.of(suspect)));
        mesh.give(0, new RoutingInput.Release(leg.handle(), CircuitOutcome.SPENT, Optional.of(suspect)));
        assertThat(mesh.effects(0, RoutingEffect.Observe.class))
                .containsExactly(new RoutingEffect.Observe(suspect, 0, 1, "blamed-by-user"));
        for (int request = 2; request < 20; request++) {
            mesh.give(0, new RoutingInput.Acquire(asker(request), id(8), Set.of()));
        }
        assertThat(mesh.lent(0))
                .hasSize(18)
                .allSatisfy(acquired -> assertThat(acquired.path().hops()).doesNotContain(suspect));
    }

    @Test
    void someoneWhoIsNotOnThePathCannotBeBlamed() {
        MiniMesh mesh = new MiniMesh(9, 8);
        LentCircuit leg = acquire(mesh, 1, Set.of(), 8).legs().getFirst();
        NodeId other = IntStream.range(1, 8)
                .mapToObj(MiniMesh::id)
                .filter(node -> !leg.path().hops().contains(node))
                .findFirst()
                .orElseThrow();
        mesh.give(0, new RoutingInput.Release(leg.handle(), CircuitOutcome.SPENT, Optional.of(other)));
        assertThat(mesh.effects(0, RoutingEffect.Observe.class)).isEmpty();
    }

    private static LentSet acquire(MiniMesh mesh, int legs, Set<NodeId> avoid, int... destinations) {
        List<NodeId> ends = IntStream.of(destinations).mapToObj(MiniMesh::id).toList();
        mesh.give(0, new RoutingInput.AcquireSet(asker(1), ends, legs, avoid));
        return mesh.lentSets(0).getLast();
    }

    private static List<Long> handles(LentSet set) {
        return set.legs().stream().map(LentCircuit::handle).toList();
    }

    private static List<NodeId> relays(LentSet set) {
        return set.legs().stream().flatMap(leg -> leg.path().relays().stream()).toList();
    }
}
