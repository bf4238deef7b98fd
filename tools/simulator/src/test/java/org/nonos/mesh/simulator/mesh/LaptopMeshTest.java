package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.simulation.VirtualTime;

/** Small versions of the runs in {@code docs/internals/scale.md}: a few servers, sleeping laptops and passing readers. */
@Tag("slow")
class LaptopMeshTest {
    private static final long SEED = Long.getLong("mesh.seed", 1);
    private static final String GUESTS =
            "10s laptops 4 300d, 2m use 4 20s, 3m count, 3m guests 30 1m, 8m count, 8m use 8 1m";

    private static RunPlan plan(int servers, int minutes, PlantedFault fault, String scenario) {
        return plan(servers, minutes, settings(fault), scenario);
    }

    /** Plans a run in which full paths are lost for good, and the users have accepted that. */
    private static RunPlan shrinking(int servers, int minutes, PlantedFault fault, String scenario) {
        return plan(servers, minutes, settings(fault).shortening(), scenario);
    }

    private static MeshSettings settings(PlantedFault fault) {
        return new MeshSettings(
                ProofCycles.ofSeconds(60), 0, fault, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
    }

    private static RunPlan plan(int servers, int minutes, MeshSettings settings, String scenario) {
        return new RunPlan(
                servers,
                minutes * 60_000L,
                SEED,
                0,
                0.01,
                60_000,
                settings,
                Scenario.read(List.of(scenario.split(", ", -1))).asOptional().orElseThrow());
    }

    private static RunResult run(RunPlan plan) {
        MeshRun mesh = new MeshRun(plan);
        mesh.run(_ -> true);
        RunResult result = mesh.restartAll();
        assertThat(result.broken())
                .as("seed %d%n%s", SEED, String.join("\n", result.table()))
                .isEmpty();
        return result;
    }

    @Test
    void thirtyGuestsLeaveNoTrace() {
        RunResult result = run(plan(1, 10, PlantedFault.NONE, GUESTS));
        assertThat(result.guestReads().count(Attempts.Outcome.SUCCEEDED)).isEqualTo(30);
        assertThat(result.censuses()).extracting(RunResult.Census::counted).containsExactly(3, 3);
    }

    @Test
    void readersWithOrdinaryNodesLeaveRecordsThatDoNotCount() {
        RunResult result = new MeshRun(shrinking(1, 10, PlantedFault.UNMARKED_GUESTS, GUESTS)).run(_ -> true);
        assertThat(result.broken()).contains(Invariant.TRACELESS).doesNotContain(Invariant.SHARED, Invariant.VISITED);
        assertThat(result.reads().count(Attempts.Outcome.FAILED)).isZero();
        RunResult.Census after = result.censuses().getLast();
        assertThat(after.records()).isGreaterThan(24);
        assertThat(after.counted()).isEqualTo(3);
    }

    /** Nobody tries in the minute after eight of nine servers vanish: their links take 20 s to time out. */
    @Test
    void aMeshGrowsPastTwentyFourNodesAndShrinksAgain() {
        RunResult result = run(
                shrinking(
                        1,
                        14,
                        PlantedFault.NONE,
                        "10s laptops 4 30m, 2m use 15 6m, 3m count, 3m join 8, 4m laptops 2 30m, 7m count, 8m retire 8, 9m use 15 4m, 13m count"));
        assertThat(result.censuses()).extracting(it -> it.counted() >= 24).containsExactly(false, true, false);
        assertThat(result.count(Invariant.WITHDRAWN)).isPositive();
    }

    @Test
    void laptopsFindTheCopiesThatWereOfferedWhileTheySlept() {
        RunResult result = run(plan(1, 60, PlantedFault.NONE, "10s laptops 10 5m, 1m publish 30, 2m fetch 150 57m"));
        assertThat(result.fetches().count(Attempts.Outcome.SUCCEEDED)).isGreaterThan(100);
    }

    @Test
    void sharesAndReadsOutlastTheDeadLinksOfVanishedServers() {
        RunResult result = new MeshRun(shrinking(
                        3, 5, PlantedFault.NONE, "20s laptops 10 300d, 3m use 6 30s, 4m retire 2, 4m use 8 20s"))
                .run(_ -> true);
        assertThat(result.broken())
                .as("seed %d%n%s", SEED, String.join("\n", result.table()))
                .doesNotContain(Invariant.SHARED, Invariant.READ);
    }

    @Test
    void twoMeshesMeetThroughOnePersonAndPart() {
        RunResult result = run(shrinking(
                2,
                19,
                PlantedFault.NONE,
                "10s second 2, 20s laptops 6 30m, 2m use 30 16m, 3m count, 4m meet, 14m count, 15m part, 18m count"));
        assertThat(result.censuses())
                .allSatisfy(it -> assertThat(it.counted()).isBetween(it.running() - 1, it.running() + 1));
        assertThat(result.count(Invariant.HEALED)).isPositive();
    }

    @Test
    void aFullRelayHandsItsInviteeOnToOthers() {
        VirtualTime time = new VirtualTime();
        SplittableRandom random = new SplittableRandom(SEED);
        Population population = new Population(
                plan(0, 0, PlantedFault.NONE, ""), time, new SimulatedNetwork(time, random.split(), 0), random);
        Set<NodeId> peers = Cryptography.STAND_IN.within(() -> {
            time.passMillis(population.join(3, Conduct.HONEST) + 10_000);
            SimulatedNode full = population.all().getFirst();
            full.limitLinks(full.links().size());
            SimulatedNode invitee = population.add(Conduct.HONEST, false);
            full.program().invite(invitee.program()::accept);
            time.passMillis(20_000);
            return invitee.links().keySet();
        });
        assertThat(peers)
                .containsExactlyInAnyOrder(
                        population.all().get(1).id(), population.all().get(2).id());
    }
}
