package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;

/** The small version of {@code scenarios/false-identities.txt}: 26 honest nodes, and an attacker with two networks. */
@Tag("slow")
@Tag("long")
class FalseIdentitiesTest {
    private static final long SEED = Long.getLong("mesh.seed", 38);

    /** Two networks beside about 22 of honest relays. */
    private static final double NETWORK_SHARE = 2.0 / 24;

    /** A node is linked with more than half of the honest ones, and dials only the others. */
    private static final double UNLINKED_SHARE = 2.0 / 11;

    /** The second epoch of rings begins after 12.8 minutes. */
    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(12);

    private FalseShares shares;

    private RunResult run(int identities, int minutes, PlantedFault fault) {
        List<String> scenario = List.of(
                "4m flood " + identities + " 2 1m",
                "6m newcomer",
                "6m host 5",
                "6m share 3",
                "6m publish 3",
                "8m visit 25 30s",
                "8m fetch 25 30s",
                "8m read 25 30s",
                "10m cut 0.5");
        MeshSettings settings =
                new MeshSettings(CYCLES, 0, fault, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
        MeshRun run = new MeshRun(new RunPlan(
                26,
                minutes * 60_000L,
                SEED,
                0.15,
                0.01,
                300_000,
                settings,
                Scenario.read(scenario).asOptional().orElseThrow()));
        shares = new FalseShares(300_000);
        run.network().install(shares);
        RunResult result = run.run(_ -> true);
        System.out.printf(
                "seed %d, %d identities, %s: %s, trust %.1f %%%n",
                SEED, identities, fault, shares, result.trust().percent(List.of(Conduct.SYBIL)));
        return result;
    }

    @Test
    void tenTimesTheIdentitiesBuyNoMoreHopsAndNoMoreTrust() {
        RunResult many = run(300, 17, PlantedFault.NONE);
        assertThat(List.of(FalseShares.Draw.INTRODUCTION_POINT, FalseShares.Draw.RENDEZVOUS_POINT))
                .allSatisfy(it -> assertThat(shares.of(it)).as("%s", it).isLessThan(shares.bound(it, NETWORK_SHARE)));
        assertThat(shares.of(FalseShares.Draw.DIAL)).isLessThan(shares.bound(FalseShares.Draw.DIAL, UNLINKED_SHARE));
        RunResult few = run(30, 17, PlantedFault.NONE);
        for (RunResult result : List.of(many, few)) {
            assertThat(result.broken())
                    .as("seed %d%n%s", SEED, String.join("\n", result.table()))
                    .isEmpty();
            assertThat(List.of(Invariant.FETCHED, Invariant.VISITED, Invariant.READ))
                    .allMatch(it -> result.count(it) >= 25);
        }
        assertThat(many.rate(Invariant.HONEST_HOP)).isCloseTo(few.rate(Invariant.HONEST_HOP), within(0.05));
        assertThat(many.trust().percent(List.of(Conduct.SYBIL)))
                .isCloseTo(few.trust().percent(List.of(Conduct.SYBIL)), withinPercentage(35));
    }

    @Test
    void withoutAddressChecksTheyTakeMostHopsAndDirectories() {
        RunResult result = run(300, 11, PlantedFault.UNCHECKED_ADDRESSES);
        assertThat(result.rate(Invariant.HONEST_HOP)).isLessThan(0.5);
        assertThat(List.of(FalseShares.Draw.INTRODUCTION_POINT, FalseShares.Draw.DIAL))
                .allSatisfy(
                        it -> assertThat(shares.of(it)).as("%s", it).isGreaterThan(shares.bound(it, UNLINKED_SHARE)));
        assertThat(result.broken()).contains(Invariant.VISITED, Invariant.READ);
    }
}
