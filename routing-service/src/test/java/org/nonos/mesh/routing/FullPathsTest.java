package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.path.Shortening;

/** Only the work that the rule allows falls back to shorter paths, and it leaves them as soon as it can. */
class FullPathsTest {

    private long requests;

    @Test
    void aMeshThatHasShrunkRefusesShortPathsUntilItsNodesAreBack() {
        MiniMesh mesh = new MiniMesh(5, 1);
        linkOnly(mesh, 5, 0, 1);

        for (CircuitPurpose purpose :
                List.of(CircuitPurpose.GENERAL, CircuitPurpose.MIRROR, CircuitPurpose.DIRECTORY)) {
            assertThat(leg(mesh, 1, purpose)).isEmpty();
        }
        assertThat(leg(mesh, 0, CircuitPurpose.SERVICE_RENDEZVOUS)).isEmpty();
        assertThat(mesh.refusals(0)).hasSize(4).containsOnly("short-path");
        assertThat(mesh.effects(0, RoutingEffect.CreateOrigin.class)).isEmpty();
        assertThat(mesh.facts(0).heldBack()).contains("--listed");

        linkOnly(mesh, 5, 0, 1, 2, 3, 4);
        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL).orElseThrow().hops()).hasSize(3);
        assertThat(mesh.facts(0).heldBack()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "BY_RULE, false, HIDDEN, false", "BY_RULE, false, ANONYMOUS, false", "BY_RULE, false, NAMED, true",
                "BY_RULE, false, ANNOUNCED, true",
        "BY_RULE, true, HIDDEN, false", "BY_RULE, true, ANONYMOUS, true", "BY_RULE, true, NAMED, true",
                "BY_RULE, true, ANNOUNCED, true",
        "NEVER, true, ANONYMOUS, false", "NEVER, false, NAMED, false", "NEVER, true, ANNOUNCED, false",
                "ALWAYS, false, HIDDEN, true"
    })
    void theRuleSaysWhichWorkTakesTheLongestPathThatIsLeft(
            Shortening setting, boolean closed, Secrecy secrecy, boolean goesOn) {
        MiniMesh mesh = new MiniMesh(5, 1, List.of(), PathPolicy.DEFAULT.with(setting));
        mesh.give(0, new RoutingInput.MeshClosed(closed));
        linkOnly(mesh, 5, 0, 1, 2);

        for (CircuitPurpose purpose :
                List.of(CircuitPurpose.GENERAL, CircuitPurpose.MIRROR, CircuitPurpose.DIRECTORY)) {
            assertThat(leg(mesh, 1, purpose, secrecy).map(Path::hops))
                    .isEqualTo(Optional.of(List.of(id(2), id(1))).filter(_ -> goesOn));
        }
        assertThat(mesh.facts(0).heldBack().contains(PathPolicy.ALLOW_SHORTENING))
                .isEqualTo(!goesOn);
    }

    @Test
    void aShortCircuitOfNamedWorkIsReportedAndEndsWhenTheMissingNodesAreBack() {
        MiniMesh mesh = new MiniMesh(5, 1);
        linkOnly(mesh, 5, 0, 1);
        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL, Secrecy.NAMED)).isPresent();
        long handle = mesh.lentSets(0).getLast().legs().getFirst().handle();
        assertThat(mesh.facts(0).anonymity()).isEqualTo("reduced anonymity: 2 nodes known, no relay");
        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL, Secrecy.ANONYMOUS))
                .as("the spare is not lent")
                .isEmpty();
        assertThat(mesh.destroyed()).doesNotContain(handle);

        linkOnly(mesh, 5, 0, 1, 2, 3, 4);

        assertThat(mesh.destroyed()).contains(handle);
        assertThat(mesh.facts(0).heldBack()).isEmpty();
    }

    @Test
    void workThatHasToWaitHearsWhyWithinFourSeconds() {
        MiniMesh mesh = new MiniMesh(5, 1);
        linkOnly(mesh, 5, 0, 1, 2);

        mesh.give(0, new RoutingInput.AcquireSet(MiniMesh.asker(1), List.of(id(1)), 3, Set.of()));
        mesh.pass(4_000);

        assertThat(mesh.refusals(0)).containsExactly("short-path");
    }

    @ParameterizedTest
    @CsvSource({"true, NAMED, true", "true, ANONYMOUS, true", "true, HIDDEN, false", "false, NAMED, false"})
    void onlyAClosedMeshThatIsLargeReachesANodeThatHasNoOtherPeer(boolean closed, Secrecy secrecy, boolean reached) {
        MiniMesh mesh = new MiniMesh(26, 1);
        mesh.give(0, new RoutingInput.MeshClosed(closed));
        for (int peer = 2; peer < 26; peer++) {
            mesh.give(1, new RoutingInput.LinkDown(id(peer)));
            mesh.give(peer, new RoutingInput.LinkDown(id(1)));
        }
        mesh.pass(15_000);

        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL, secrecy).map(Path::hops))
                .isEqualTo(Optional.of(List.of(id(1))).filter(_ -> reached));
    }

    @Test
    void aReconciliationGoesOnAndLeavesNoShortCircuitForAFetch() {
        MiniMesh mesh = new MiniMesh(5, 1);
        linkOnly(mesh, 5, 0, 1);
        mesh.give(0, new RoutingInput.Acquire(MiniMesh.asker(99), id(1), Set.of()));
        mesh.pass(5_000);

        assertThat(mesh.lentTo(99).orElseThrow().path().hops()).hasSize(1);
        assertThat(mesh.facts(0).circuitsReady()).as("with the spare").isEqualTo(2);
        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL)).isEmpty();
        assertThat(leg(mesh, 1, CircuitPurpose.DIRECT)).isPresent();
    }

    @Test
    void theMemoryOutlastsARestartUnlessTheUserAllowsShorterPaths() {
        MiniMesh mesh = new MiniMesh(5, 1);
        List<Write> rows = mesh.effects(0, RoutingEffect.Persist.class).stream()
                .flatMap(it -> it.writes().stream())
                .toList();
        linkOnly(mesh, 5, 0, 1);

        restart(mesh, rows, PathPolicy.DEFAULT, 1);
        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL)).isEmpty();

        restart(mesh, rows, MiniMesh.SHORTENING, 1);
        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL).orElseThrow().label())
                .isEqualTo("reduced anonymity: 2 nodes known, no relay");
    }

    @Test
    void aPasserByLeavesAnIdleMeshOfThreeAsItWas() {
        MiniMesh mesh = new MiniMesh(4, 1);
        linkOnly(mesh, 4, 0, 1, 2);

        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL).orElseThrow().label())
                .isEqualTo("reduced anonymity: 3 nodes known, 1 relay");
    }

    @Test
    void aFullCircuitAmongFourNodesIsNotShortened() {
        MiniMesh mesh = new MiniMesh(4, 1);
        assertThat(leg(mesh, 3, CircuitPurpose.MIRROR)).isPresent();
        linkOnly(mesh, 4, 0, 1, 2);

        assertThat(leg(mesh, 1, CircuitPurpose.GENERAL)).isEmpty();
    }

    @Test
    void aShortCircuitInUseIsEndedOnceALongerPathExists() {
        MiniMesh mesh = new MiniMesh(4, 1);
        linkOnly(mesh, 4, 0, 1);
        assertThat(leg(mesh, 1, CircuitPurpose.SERVICE_INTRODUCTION)
                        .orElseThrow()
                        .hops())
                .hasSize(1);
        long handle = mesh.lentSets(0).getLast().legs().getFirst().handle();
        mesh.pass(60_000);
        assertThat(mesh.destroyed()).doesNotContain(handle);

        linkOnly(mesh, 4, 0, 1, 2, 3);

        assertThat(mesh.destroyed()).contains(handle);
    }

    @Test
    void aRestartedLayerHasItsLinkStatesBackAtOnce() {
        MiniMesh mesh = new MiniMesh(5, 1);
        mesh.pass(100_000);

        restart(mesh, List.of(), PathPolicy.DEFAULT, 1, 2, 3, 4);
        mesh.pass(2_000);

        assertThat(mesh.facts(0).edges()).isEqualTo(10);
    }

    @Test
    void linkStatesThatAreForgedOrTooManyAreRefused() {
        MiniMesh mesh = new MiniMesh(2, 1);
        byte[] forged = LinkState.signed(MiniMesh.key(7), 1, 1, mesh.nowMillis() + 60_000, List.of())
                .encode();
        forged[40] ^= 1;
        RollMessage message = new RollMessage.LinkStates(List.of(forged));

        for (int i = 0; i < 600; i++) {
            mesh.give(0, new RoutingInput.FrameIn(id(1), message.number(), message.encode()));
        }

        List<String> refused = mesh.effects(0, RoutingEffect.Refused.class).stream()
                .map(RoutingEffect.Refused::reason)
                .toList();
        assertThat(refused).filteredOn("bad-signature"::equals).hasSizeBetween(500, 512);
        assertThat(refused.getLast()).isEqualTo("link-states-unasked");
    }

    /** Leaves the links among the given nodes standing, and ends all others. */
    private static void linkOnly(MiniMesh mesh, int size, Integer... linked) {
        List<Integer> present = List.of(linked);
        for (int node = 0; node < size; node++) {
            for (int peer = 0; peer < size; peer++) {
                if (node != peer) {
                    mesh.give(
                            node,
                            present.contains(node) && present.contains(peer)
                                    ? new RoutingInput.LinkUp(id(peer), "127.0.0.1:" + peer)
                                    : new RoutingInput.LinkDown(id(peer)));
                }
            }
        }
        mesh.pass(15_000);
    }

    private static void restart(MiniMesh mesh, List<Write> rows, PathPolicy policy, int... peers) {
        mesh.kill(0);
        mesh.start(0, MiniMesh.core(0, new Random(2), 2, rows, policy));
        mesh.give(0, new RoutingInput.OnionKeysReady(mesh.keys.get(0)));
        IntStream.of(peers).forEach(peer -> {
            mesh.give(0, new RoutingInput.LinkUp(id(peer), "127.0.0.1:" + peer));
            mesh.give(0, mesh.record(peer));
        });
        mesh.give(0, new RoutingInput.CircuitLineUp());
    }

    /** Asks for a circuit as a fetch or a service does, and waits for the answer. */
    private Optional<Path> leg(MiniMesh mesh, int destination, CircuitPurpose purpose) {
        return leg(mesh, destination, purpose, purpose.usualSecrecy());
    }

    private Optional<Path> leg(MiniMesh mesh, int destination, CircuitPurpose purpose, Secrecy secrecy) {
        int before = mesh.lentSets(0).size();
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        MiniMesh.asker(++requests),
                        List.of(id(destination)),
                        1,
                        Set.of(),
                        FareOrder.USUAL,
                        purpose,
                        "",
                        Optional.empty(),
                        TransferLeg.NONE,
                        secrecy));
        mesh.pass(11_000);
        return mesh.lentSets(0).stream()
                .skip(before)
                .map(set -> set.legs().getFirst().path())
                .findFirst();
    }
}
