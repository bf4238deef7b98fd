package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;

/** The product's fetcher between whole nodes, with a zone that is large enough for three legs. */
@Tag("slow")
class ZoneFetchTest {
    private static final long SEED = 49;

    private static RunResult run(String... scenario) {
        MeshSettings settings = new MeshSettings(
                ProofCycles.ofSeconds(60), 0, PlantedFault.NONE, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
        return new MeshRun(new RunPlan(
                        10,
                        280_000,
                        SEED,
                        0,
                        0,
                        300_000,
                        settings,
                        Scenario.read(List.of(scenario)).asOptional().orElseThrow()))
                .run(_ -> true);
    }

    @Test
    void readsOutliveSilentLinksAndTheSeedDecidesEverything() {
        String[] scenario = {"2m share 1 2500", "4m read 6 0s", "242s cut 0.2"};
        RunResult result = run(scenario);

        assertThat(result.reads().count(Attempts.Outcome.SUCCEEDED))
                .as("seed %d%n%s", SEED, String.join("\n", result.table()))
                .isEqualTo(6);
        assertThat(run(scenario).table()).isEqualTo(result.table());
    }

    @Test
    void readersMayDieWhileTheyFetch() {
        RunResult result = run("2m share 1 2500", "4m read 4 0s", "242s leave 1");
        assertThat(result.reads().count(Attempts.Outcome.ABANDONED))
                .as("seed %d", SEED)
                .isPositive();
    }
}
