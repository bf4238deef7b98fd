package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulator.mesh.Attempts.Outcome;

/** Hidden services among whole nodes that die, on lines that are slow or silent. */
@Tag("slow")
class OpenMeshTest {

    private static final long SEED = 38;

    private static RunResult run(int nodes, int minutes, PlantedFault fault, String... scenario) {
        MeshSettings settings = new MeshSettings(
                ProofCycles.ofSeconds(60), 0, fault, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
        RunResult result = new MeshRun(new RunPlan(
                        nodes,
                        minutes * 60_000L,
                        SEED,
                        0.3,
                        0.01,
                        60_000,
                        settings,
                        Scenario.read(List.of(scenario)).asOptional().orElseThrow()))
                .run(_ -> true);
        for (Attempts attempts : List.of(result.fetches(), result.visits())) {
            assertThat(Arrays.stream(Outcome.values())
                            .mapToLong(attempts::count)
                            .sum())
                    .isEqualTo(attempts.planned());
        }
        return result;
    }

    private static void assertHolds(RunResult result, int visits) {
        assertThat(result.broken())
                .as("seed %d%n%s", SEED, String.join("\n", result.table()))
                .isEmpty();
        assertThat(result.count(Invariant.VISITED)).isEqualTo(visits);
    }

    @Test
    void visitsSucceedOverProvenCircuitsAfterAThirdIsKilled() {
        visitTwoMinutesAfter("leave");
    }

    @Test
    void visitsSucceedOverProvenCircuitsAfterAThirdFallsSilent() {
        visitTwoMinutesAfter("vanish");
    }

    private static void visitTwoMinutesAfter(String death) {
        RunResult result =
                run(30, 11, PlantedFault.NONE, "5m host 5", "6m " + death + " 0.34", "8m visit 100 2m", "9m fetch 20");
        assertHolds(result, 100);
        assertThat(result.count(Invariant.PROVEN)).isGreaterThan(400);
    }

    @Test
    void oneServiceTakesSixHundredFirstVisitsInAMinute() {
        assertHolds(run(30, 8, PlantedFault.NONE, "5m host 1", "6m visit 600 1m"), 600);
    }

    @Test
    void theAnchorsInRecordsAloneDoNotProveALargeMeshsCircuits() {
        assertThat(run(25, 7, PlantedFault.UNTOLD_ANCHOR).broken()).containsExactly(Invariant.PROVEN);
    }

    @Test
    void everyPlannedVisitHasOneOutcome() {
        RunResult result = run(
                6,
                6,
                PlantedFault.NONE,
                "1m visit 1 0s",
                "1m host 1",
                "2m visit 4 10s",
                "3m uplink 1 1",
                "4m visit 3 0s",
                "359.9s visit 2 0s");
        assertThat(result.table())
                .contains("| visits: planned = succeeded + failed + abandoned + skipped | 10 = 4 + 3 + 2 + 1 |");
        assertThat(result.broken()).contains(Invariant.VISITED);
    }

    @Test
    void aLinkThatDiesSilentlyStaysUntilItsIdleTimeout() {
        assertThat(run(2, 2, PlantedFault.NONE, "101s vanish 1").links().at(1)).isEqualTo(1);
        assertThat(run(2, 2, PlantedFault.NONE, "99s vanish 1").links().at(1)).isZero();
    }

    @Test
    void aServiceRecoversAfterAllLinksHaveDiedSilently() {
        RunResult result = run(6, 5, PlantedFault.NONE, "1m host 1", "2m cut 1", "2m visit 1 0s", "4m visit 5 10s");
        assertThat(result.visits().count(Outcome.FAILED)).isEqualTo(1);
        assertThat(result.visits().count(Outcome.SUCCEEDED)).isEqualTo(5);
    }

    @Test
    void anInvariantThatWasNeverSampledIsBroken() {
        assertThat(run(2, 1, PlantedFault.NONE, "30s visit 1 0s").broken())
                .contains(Invariant.FETCHED, Invariant.VISITED)
                .doesNotContain(Invariant.HEALED, Invariant.UNBLAMED);
    }

    @Test
    void aRateComesWithItsLowerBound() {
        RunResult result = new RunResult(new GossipLog(new VirtualTime()));
        IntStream.range(0, 81).forEach(_ -> result.look(Invariant.FETCHED, true, () -> ""));
        // The 81st root of 0.05.
        assertThat(result.table().getLast()).contains("81 of 81, at least 96.3 %");
    }
}
