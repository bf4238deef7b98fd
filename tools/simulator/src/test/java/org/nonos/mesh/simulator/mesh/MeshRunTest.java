package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;

/** Whole nodes for twenty minutes; each run takes a few seconds. */
@Tag("slow")
class MeshRunTest {

    private static final long SEED = 7;

    private static final Map<Cryptography, RunResult> EVENTFUL_RUNS = new EnumMap<>(Cryptography.class);

    private static RunResult eventfulRun(Cryptography cryptography) {
        return run(cryptography, 6, PlantedFault.NONE, "4m kill 0.4 30s", "6m partition 0.5 1m", "10m join 1");
    }

    private static RunResult sharedEventfulRun(Cryptography cryptography) {
        return EVENTFUL_RUNS.computeIfAbsent(cryptography, MeshRunTest::eventfulRun);
    }

    private static RunResult run(Cryptography cryptography, int nodes, PlantedFault fault, String... scenario) {
        return run(settings(cryptography, fault, RadiusRule.ALWAYS_ZERO), nodes, scenario);
    }

    private static MeshSettings settings(Cryptography cryptography, PlantedFault fault, RadiusRule rule) {
        return new MeshSettings(ProofCycles.ofSeconds(60), 60_000, fault, cryptography, rule, 4_096);
    }

    private static RunResult run(MeshSettings settings, int nodes, String... scenario) {
        MeshRun mesh = new MeshRun(new RunPlan(
                nodes,
                1_200_000,
                SEED,
                0.3,
                0.01,
                60_000,
                settings,
                Scenario.read(List.of(scenario)).asOptional().orElseThrow()));
        mesh.run(_ -> true);
        return mesh.restartAll();
    }

    @ParameterizedTest
    @EnumSource
    void aMeshWithoutAFaultKeepsItsInvariantsThroughDeathsAndAPartition(Cryptography cryptography) {
        RunResult found = sharedEventfulRun(cryptography);
        assertThat(found.broken()).as(String.join("\n", found.table())).isEmpty();
        for (Invariant invariant : EnumSet.complementOf(EnumSet.of(
                Invariant.FOUND,
                Invariant.VISITED,
                Invariant.READ,
                Invariant.SHARED,
                Invariant.WITHDRAWN,
                Invariant.TRACELESS,
                Invariant.HONEST_HOP,
                Invariant.LISTED,
                Invariant.RINGED))) {
            assertThat(found.count(invariant)).as(invariant.name()).isPositive();
        }
    }

    @Test
    void honestNodesKeepTheirInvariantsAmongHostileOnes() {
        RunResult found = run(
                Cryptography.STAND_IN,
                12,
                PlantedFault.NONE,
                "70s join 1 silent",
                "75s join 1 lying",
                "80s join 1 flooding",
                "85s join 1 farming");
        String table = String.join("\n", found.table());
        assertThat(found.broken()).as(table).isEmpty();
        assertThat(table).contains("of a hostile peer").doesNotContain("of an honest peer");
    }

    @Test
    void hostileNodesLinkWithHonestOnesOnlyOverTheAttackEdges() {
        RunResult found = run(Cryptography.STAND_IN, 12, PlantedFault.NONE, "0s edges 2", "70s join 5 flooding");

        assertThat(found.table()).contains("| an honest node trusts a hostile one; distrusts one | 0; 2 |");
    }

    @Test
    void aLargeMeshFetchesOverTheRollAndThroughDoors() {
        RunResult found = run(Cryptography.STAND_IN, 30, PlantedFault.NONE, "19m fetch 20");
        assertThat(found.broken()).as(String.join("\n", found.table())).isEmpty();
        assertThat(found.count(Invariant.FETCHED)).isGreaterThan(30);
    }

    @Test
    void nodesThatKeepHalfOfAllRecordsAskTheirHopsForTheOthers() {
        RunResult found = run(
                new MeshSettings(
                        ProofCycles.ofSeconds(60),
                        0,
                        PlantedFault.NONE,
                        Cryptography.STAND_IN,
                        RadiusRule.ALWAYS_ZERO,
                        32),
                64,
                "19m fetch 20");

        String table = String.join("\n", found.table());
        assertThat(found.broken()).as(table).isEmpty();
        assertThat(table).as("records that relays have asked for").contains("routing 5");
        assertThat(found.count(Invariant.FETCHED)).isGreaterThan(30);
    }

    @Test
    void whereTheRadiusRisesCapsulesAreFoundByPlace() {
        RunResult found =
                run(settings(Cryptography.STAND_IN, PlantedFault.NONE, new RadiusRule(16)), 32, "19m fetch 20");

        assertThat(found.broken()).as(String.join("\n", found.table())).isEmpty();
        assertThat(found.radii().at(0)).isEqualTo(1);
        assertThat(found.count(Invariant.FOUND)).isGreaterThan(10);
    }

    @Test
    void everythingFollowsFromTheSeed() {
        assertThat(eventfulRun(Cryptography.REAL).table())
                .isEqualTo(sharedEventfulRun(Cryptography.REAL).table());
    }

    @ParameterizedTest
    @CsvSource({"FORGOTTEN_WRITE, KEPT", "SKIPPED_PEER, HEARD", "UNTOLD_RING, RING", "DROPPED_CELLS, FETCHED"})
    void aPlantedFaultIsFound(PlantedFault fault, Invariant broken) {
        RunResult found = run(Cryptography.STAND_IN, 5, fault);
        assertThat(found.broken()).as(String.join("\n", found.table())).contains(broken);
    }
}
