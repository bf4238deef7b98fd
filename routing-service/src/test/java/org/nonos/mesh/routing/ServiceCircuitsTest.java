package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.path.Path;

/** The circuits of hidden services. Node 0 builds them. */
class ServiceCircuitsTest {

    private static final long SEED = 34;
    private static final int NODES = 6;

    private MiniMesh mesh = new MiniMesh(NODES, SEED);
    private long requests;

    private void ask(int point, CircuitPurpose purpose, NodeId... avoid) {
        mesh.forgetSeen();
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        MiniMesh.asker(++requests), List.of(id(point)), 1, Set.of(avoid), FareOrder.USUAL, purpose));
        mesh.pass(500);
    }

    private LentCircuit use(int point, CircuitPurpose purpose, NodeId... avoid) {
        ask(point, purpose, avoid);
        assertThat(mesh.refusals(0)).isEmpty();
        LentCircuit circuit = mesh.lentSets(0).getLast().legs().getFirst();
        mesh.assertKeysAgree(circuit.handle());
        mesh.give(0, new RoutingInput.Release(circuit.handle(), CircuitOutcome.WORKED));
        return circuit;
    }

    private List<NodeId> join(int point) {
        return use(point, CircuitPurpose.SERVICE_RENDEZVOUS).path().hops();
    }

    private int guard() {
        return indexOf(use(0, CircuitPurpose.CLIENT_RENDEZVOUS).path().hops().getFirst());
    }

    private void unlink(BiPredicate<Integer, Integer> which) {
        for (int a = 0; a < NODES; a++) {
            for (int b = 0; b < NODES; b++) {
                if (which.test(a, b) || which.test(b, a)) {
                    mesh.give(a, new RoutingInput.LinkDown(id(b)));
                }
            }
        }
        mesh.pass(10_000);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"GENERAL", "DIRECT"})
    void everyNodeIsReachedOverAsManyHopsThisOneToo(CircuitPurpose purpose) {
        for (int point = 0; point < NODES; point++) {
            Path path = use(point, purpose).path();
            assertThat(path.hops())
                    .hasSize(purpose == CircuitPurpose.CLIENT_RENDEZVOUS || purpose == CircuitPurpose.MIRROR ? 3 : 4)
                    .endsWith(id(point));
            assertThat(path.reduced()).isFalse();
        }
    }

    @Test
    @Tag("slow")
    void aPointSeesTheHostAndItsGuardAsOftenAsAnyNode() {
        int point = guard() == 1 ? 2 : 1;
        List<NodeId> seen = Stream.generate(() -> join(point).get(2)).limit(150).toList();

        // 30 each, within three standard deviations.
        assertThat(IntStream.range(0, NODES).filter(node -> node != point))
                .allSatisfy(node ->
                        assertThat(Collections.frequency(seen, id(node))).isBetween(15, 45));
    }

    @ParameterizedTest
    @ValueSource(ints = {500_000, 1_100_000})
    @Tag("slow")
    void relaysThatPeersMeasureAsSlowAreRareInEveryPositionWhateverTheySayThemselves(int rate) {
        mesh = new MiniMesh(9, SEED);
        List<NodeId> guards = new ArrayList<>();
        while (guards.size() < 3) {
            guards.add(use(0, CircuitPurpose.CLIENT_RENDEZVOUS, guards.toArray(NodeId[]::new))
                    .path()
                    .hops()
                    .getFirst());
        }
        List<NodeId> slow = Stream.concat(
                        Stream.of(guards.getFirst()),
                        IntStream.range(1, 9).mapToObj(MiniMesh::id).filter(node -> !guards.contains(node)))
                .limit(3)
                .toList();
        probeAll(slow, rate);

        List<List<NodeId>> paths = Stream.generate(() -> join(0)).limit(100).toList();

        // (3/16) / (5 + 3/16) makes 4 in 100, the higher rate 7, and an even draw 37.
        assertThat(IntStream.range(0, 3))
                .allSatisfy(position -> assertThat(paths)
                        .filteredOn(hops -> slow.contains(hops.get(position)))
                        .hasSizeLessThan(15));
        assertThat(paths).anyMatch(hops -> !Collections.disjoint(hops, slow));
    }

    @Test
    @Tag("slow")
    void aRelayThatHasCarriedATransferQuicklyIsNoLongerAvoided() {
        mesh = new MiniMesh(9, SEED);
        NodeId doubted = id(guard() == 1 ? 2 : 1);
        probeAll(List.of(doubted), 500_000);
        assertThat(pathsThrough(doubted, 100)).isLessThan(10);

        carryThrough(doubted, 4_000_000);

        // An even draw makes about 25.
        assertThat(pathsThrough(doubted, 100)).isGreaterThan(12);
    }

    @Test
    @Tag("slow")
    void aRelayWhoseTrafficConfirmsItsSlowProbesIsAvoidedMoreStrictly() {
        mesh = new MiniMesh(9, SEED);
        NodeId slow = id(guard() == 1 ? 2 : 1);
        probeAll(List.of(slow), 1_450_000);
        long before = pathsThrough(slow, 800);

        carryThrough(slow, 1_200_000);

        // The factor falls from about 1/4 to 1/16.
        assertThat(pathsThrough(slow, 800)).isLessThan(before / 2);
    }

    @Test
    @Tag("slow")
    void aDestinationThatSendsSlowlyPushesNoFastRelayOffThePaths() {
        mesh = new MiniMesh(9, SEED);
        NodeId framed = id(guard() == 1 ? 2 : 1);
        probeAll(List.of(), 0);

        carryThrough(framed, 100_000);

        assertThat(pathsThrough(framed, 100)).isGreaterThan(12);
    }

    private static int indexOf(NodeId node) {
        return IntStream.range(0, 9)
                .filter(it -> id(it).equals(node))
                .findFirst()
                .orElseThrow();
    }

    /** Lets each of nine nodes measure the slow ones at this rate, and the others at 4 MB/s. */
    private void probeAll(List<NodeId> slow, int rate) {
        for (int node = 0; node < 9; node++) {
            for (int peer = 0; peer < 9; peer++) {
                mesh.give(
                        node,
                        new RoutingInput.LinkProbed(id(peer), slow.contains(id(peer)) ? rate : 4_000_000, 4_000_000));
            }
        }
        mesh.pass(15_000);
    }

    private long pathsThrough(NodeId relay, int draws) {
        return Stream.generate(() -> join(0))
                .limit(draws)
                .filter(hops -> hops.contains(relay))
                .count();
    }

    /** Draws circuits until one passes the relay, and reports five seconds of a download on that circuit. */
    private void carryThrough(NodeId relay, long bytesPerSecond) {
        for (int attempt = 0; attempt < 500; attempt++) {
            ask(0, CircuitPurpose.SERVICE_RENDEZVOUS);
            LentCircuit circuit = mesh.lentSets(0).getLast().legs().getFirst();
            boolean passes = circuit.path().relays().contains(relay);
            if (passes) {
                mesh.pass(4_500);
                mesh.give(0, new RoutingInput.CircuitUse(circuit.handle(), 5 * bytesPerSecond, 4_096, 1));
            }
            mesh.give(0, new RoutingInput.Release(circuit.handle(), CircuitOutcome.WORKED));
            if (passes) {
                mesh.pass(15_000);
                return;
            }
        }
        throw new AssertionError("No circuit passed the relay.");
    }

    @Test
    void aHostThatRelaysForNobodyIsNoRelayOfItsOwn() {
        mesh.give(0, new RoutingInput.Reached(List.of(), false));

        assertThat(Stream.generate(() -> join(1)).limit(30)).noneMatch(hops -> hops.contains(id(0)));
    }

    @Test
    void theGuardStaysFirstWhenAVisitorNamesItButNotAsADirectory() {
        int guard = guard();

        for (int i = 0; i < 10; i++) {
            assertThat(join(guard)).startsWith(id(guard));
            assertThat(use(guard, CircuitPurpose.DIRECTORY).path().relays()).doesNotContain(id(guard));
        }
    }

    @Test
    void aPointThatLinksWithOneNodeOnlyCannotTellWhetherThatIsTheHost() {
        for (int candidate = 0; candidate < 5; candidate++) {
            int only = candidate;
            mesh = new MiniMesh(NODES, SEED);
            unlink((a, b) -> a == 5 && b != only);

            assertThat(join(5)).hasSize(4).endsWith(id(only), id(5));
        }
    }

    @Test
    void whomTheHostDistrustsDoesNotShowInTheOutcome() {
        unlink((a, b) -> a == 5 && b != 4);
        mesh.give(0, new RoutingInput.TrustChanged(id(4), TrustLevel.DISTRUSTED, 0));

        assertThat(join(4)).hasSize(4);
        assertThat(join(5)).hasSize(4);
        assertThat(Stream.generate(() -> join(1)).limit(20)).noneMatch(hops -> hops.contains(id(4)));
        ask(4, CircuitPurpose.SERVICE_INTRODUCTION);
        assertThat(mesh.refusals(0)).containsExactly("destination-distrusted");
    }

    @Test
    void aBannedNodeIsNoMirrorButAVisitorCannotRecogniseTheHostByTheBan() {
        unlink((a, b) -> a == 5 && b != 4);
        mesh.give(0, new RoutingInput.BansChanged(Set.of(id(4))));

        assertThat(join(4)).hasSize(4);
        assertThat(join(5)).hasSize(4);
        assertThat(Stream.generate(() -> join(1)).limit(20)).noneMatch(hops -> hops.contains(id(4)));
        ask(4, CircuitPurpose.MIRROR);
        assertThat(mesh.refusals(0)).containsExactly("destination-distrusted");
    }

    @Test
    void noCircuitIsTakenFromThePoolLeftInItOrBuiltAhead() {
        long pooled = use(1, CircuitPurpose.GENERAL).handle();

        assertThat(use(1, CircuitPurpose.SERVICE_RENDEZVOUS).handle()).isNotEqualTo(pooled);
        join(2);
        mesh.pass(5_000);
        mesh.give(0, new RoutingInput.Describe(MiniMesh.asker(0)));
        assertThat(mesh.described(0).circuits())
                .isNotEmpty()
                .allSatisfy(
                        circuit -> assertThat(circuit.path().hops()).hasSize(3).endsWith(id(1)));
    }

    @ParameterizedTest
    @CsvSource({"2, 1, true", "3, 2, true", "6, 3, false"})
    void aFurtherLegToAMirrorTakesOtherRelaysWhereThereAreAny(int size, int hops, boolean samePath) {
        mesh = new MiniMesh(size, SEED);
        int mirror = size - 1;
        LentCircuit first = use(mirror, CircuitPurpose.MIRROR);
        LentCircuit second =
                use(mirror, CircuitPurpose.MIRROR, first.path().relays().toArray(NodeId[]::new));

        assertThat(second.handle()).isNotEqualTo(first.handle());
        assertThat(second.path().hops()).hasSize(hops).endsWith(id(mirror));
        if (samePath) {
            assertThat(second.path()).isEqualTo(first.path());
        } else {
            assertThat(second.path().relays())
                    .doesNotContainAnyElementsOf(first.path().relays());
        }
    }

    @Test
    @Tag("slow")
    void aVisitorsLaterCircuitsLackOnlyTheirLastHopAndStillSingleOutNobody() {
        int point = guard() == 1 ? 2 : 1;
        List<NodeId> seen = new ArrayList<>();
        int ahead = 0;
        for (int visit = 0; visit < 100; visit++) {
            LentCircuit circuit = use(point, CircuitPurpose.DIRECTORY);
            seen.add(circuit.path().hops().get(2));
            ahead += wasBegunAhead(circuit) ? 1 : 0;
            mesh.pass(20_000);
        }

        assertThat(ahead).isGreaterThan(50);
        // 20 each, within three standard deviations.
        assertThat(IntStream.range(0, NODES).filter(node -> node != point))
                .allSatisfy(node ->
                        assertThat(Collections.frequency(seen, id(node))).isBetween(8, 32));
        assertThat(IntStream.range(0, NODES))
                .noneMatch(node -> wasBegunAhead(use(node, CircuitPurpose.SERVICE_RENDEZVOUS)));
        mesh.forgetSeen();
        mesh.pass(2 * MiniMesh.LIMITS.idleMillis());
        assertThat(mesh.destroyed()).as("unused stems").isNotEmpty();
        assertThat(mesh.effects(0, RoutingEffect.CreateOrigin.class)).isEmpty();
    }

    @Test
    void afterOneVisitACircuitToAnotherNodeLacksOnlyItsLastHop() {
        mesh = new MiniMesh(12, SEED);
        LentCircuit first = use(1, CircuitPurpose.GENERAL);
        NodeId guard = first.path().hops().getFirst();
        assertThat(wasBegunAhead(first)).isFalse();

        Set<NodeId> middles = new HashSet<>();
        IntStream.range(2, 12).filter(node -> !id(node).equals(guard)).forEach(node -> {
            mesh.pass(10_000);
            LentCircuit circuit = use(node, CircuitPurpose.GENERAL);
            assertThat(wasBegunAhead(circuit)).isTrue();
            assertThat(circuit.path().hops())
                    .hasSize(3)
                    .doesNotHaveDuplicates()
                    .startsWith(guard)
                    .endsWith(id(node));
            middles.add(circuit.path().hops().get(1));
        });
        assertThat(middles).hasSizeGreaterThan(3);
    }

    @Test
    void aVisitorsLaterCircuitToARendezvousPointLacksOnlyItsLastHop() {
        mesh = new MiniMesh(12, SEED);
        LentCircuit first = use(1, CircuitPurpose.CLIENT_RENDEZVOUS);
        assertThat(wasBegunAhead(first)).isFalse();
        mesh.pass(10_000);

        int point = first.path().hops().getFirst().equals(id(2)) ? 3 : 2;
        LentCircuit later = use(point, CircuitPurpose.CLIENT_RENDEZVOUS);

        assertThat(wasBegunAhead(later)).isTrue();
        assertThat(later.path().hops()).hasSize(3).doesNotHaveDuplicates().endsWith(id(point));
    }

    @Test
    void aStemFromBeforeARelaysFirstAnchorLeavesNoLaterCircuitUnproven() {
        mesh = new MiniMesh(12, SEED);
        NodeId guard = use(1, CircuitPurpose.GENERAL).path().hops().getFirst();
        IntStream.range(1, 12).filter(node -> id(node).equals(guard)).forEach(this::closeCycleAt);
        mesh.pass(10_000);
        IntStream.range(1, 12).forEach(this::closeCycleAt);

        ask(id(2).equals(guard) ? 3 : 2, CircuitPurpose.GENERAL);
        long handle = mesh.lentSets(0).getLast().legs().getFirst().handle();
        mesh.give(0, new RoutingInput.Describe(MiniMesh.asker(1)));
        assertThat(mesh.described(0).circuits())
                .filteredOn(it -> it.handle() == handle)
                .singleElement()
                .matches(CircuitDescription::proven);
    }

    private void closeCycleAt(int node) {
        long cycle = MiniMesh.CYCLES.cycleAt(mesh.nowMillis()) - 1;
        mesh.give(
                node,
                new RoutingInput.CycleClosed(
                        cycle, MiniMesh.anchorOf(node, cycle).anchor()));
    }

    private boolean wasBegunAhead(LentCircuit circuit) {
        return mesh.effects(0, RoutingEffect.CreateOrigin.class).stream()
                .noneMatch(create -> create.handle() == circuit.handle());
    }

    @Test
    void aDirectCircuitHasOneHopServesNobodyElseAndPromotesNoGuard() {
        int usual = guard();
        mesh = new MiniMesh(NODES, SEED);
        for (int mirror = 1; mirror < NODES; mirror++) {
            if (mirror != usual) {
                LentCircuit direct = use(mirror, CircuitPurpose.DIRECT);
                assertThat(direct.path().hops()).containsExactly(id(mirror));
                assertThat(mesh.destroyed()).contains(direct.handle());
            }
        }
        assertThat(guard()).isEqualTo(usual);
    }

    @Test
    void aDirectCircuitDialsTheAddressThatItsMirrorHasSigned() {
        List<String> signed = List.of("127.0.0.1:5");
        unlink((a, b) -> a == 0 && b == 5);
        mesh.give(0, new RoutingInput.RecordSeen(id(5), mesh.keys.get(5).publicKey(), signed));
        mesh.pass(20_000);

        ask(5, CircuitPurpose.DIRECT);
        assertThat(mesh.effects(0, RoutingEffect.Dial.class)).containsExactly(new RoutingEffect.Dial(id(5), signed));
        assertThat(mesh.lentSets(0)).isEmpty();

        mesh.give(0, new RoutingInput.LinkUp(id(5), signed.getFirst()));
        mesh.pass(500);
        assertThat(mesh.lentSets(0).getLast().legs().getFirst().path().hops()).containsExactly(id(5));
        assertThat(mesh.facts(0).reduced()).isFalse();
    }

    @Test
    void aDistrustedMirrorIsReached() {
        mesh.give(0, new RoutingInput.TrustChanged(id(4), TrustLevel.DISTRUSTED, 0));
        assertThat(use(4, CircuitPurpose.MIRROR).path().hops()).hasSize(3).endsWith(id(4));
    }

    @Test
    void aHostWithOneLinkReachesItselfAroundItsPeer() {
        unlink((a, b) -> a == 0 && b != 1);

        assertThat(join(0)).hasSize(5).startsWith(id(1)).endsWith(id(1), id(0));
    }

    @Test
    void relaysThatFailDoNotBringBackTheShortcut() {
        mesh.refusing.addAll(List.of(1, 2, 3, 4, 5));

        ask(0, CircuitPurpose.SERVICE_RENDEZVOUS);

        mesh.pass(MiniMesh.LIMITS.acquireMillis());
        assertThat(mesh.refusals(0)).containsExactly("build-failed");
    }

    @Test
    void aStarHasNoCircuitBackAndSaysSoUntilItHasOne() {
        // The star is made from a complete mesh, whose full paths the node would otherwise insist on.
        mesh = new MiniMesh(6, SEED, List.of(), MiniMesh.SHORTENING);
        unlink((a, b) -> a != 1 && b != 1);

        ask(0, CircuitPurpose.SERVICE_RENDEZVOUS);

        assertThat(mesh.refusals(0)).containsExactly("destination-self");
        assertThat(mesh.facts(0).reduced()).isTrue();
        assertThat(mesh.facts(0).anonymity()).isEqualTo("reduced anonymity: no circuit leads back to this node");

        mesh.give(0, new RoutingInput.LinkUp(id(2), "127.0.0.1:2"));
        mesh.give(2, new RoutingInput.LinkUp(id(0), "127.0.0.1:0"));
        mesh.pass(10_000);
        assertThat(join(0)).hasSize(3);
        mesh.pass(500);
        assertThat(mesh.facts(0).reduced()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 0, 1", "3, 3, 2", "4, 4, 4"})
    void theSmallestMeshesGetWhatTheyHaveAndSaySo(int size, int hopsToSelf, int hopsToOthers) {
        mesh = new MiniMesh(size, SEED);

        if (hopsToSelf == 0) {
            ask(0, CircuitPurpose.SERVICE_RENDEZVOUS);
            assertThat(mesh.refusals(0)).containsExactly("destination-self");
        } else {
            assertThat(join(0)).hasSize(hopsToSelf);
        }
        IntStream.range(1, size).forEach(point -> assertThat(join(point)).hasSize(hopsToOthers));
        assertThat(mesh.facts(0).anonymity()).startsWith("reduced anonymity: " + size + " node");
    }
}
