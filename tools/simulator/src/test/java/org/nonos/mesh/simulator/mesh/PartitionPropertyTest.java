package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.simulator.mesh.PartitionPlan.Access;
import org.nonos.mesh.simulator.mesh.PartitionPlan.Site;
import org.nonos.mesh.simulator.mesh.PartitionPlan.Step;
import org.nonos.mesh.simulator.mesh.PartitionRun.Fault;
import org.nonos.mesh.simulator.mesh.PartitionRun.Property;
import org.nonos.mesh.simulator.mesh.PartitionRun.Violation;

/** Draws meshes, and cuts, stops and repairs them. {@code -Dmesh.seed=S -Dmesh.count=N} runs N seeds from S on, instead of the usual few. */
@Tag("slow")
class PartitionPropertyTest {

    private static final Site PUBLIC = new Site(Access.PUBLIC, 1);

    static LongStream seeds() {
        if (System.getProperty("mesh.seed") == null && System.getProperty("mesh.count") == null) {
            return LongStream.of(5, 7, 8);
        }
        long first = Long.getLong("mesh.seed", 1);
        return LongStream.range(first, first + Long.getLong("mesh.count", 1));
    }

    private static PartitionRun run(PartitionPlan plan, Fault fault) {
        System.out.println(plan);
        plan.steps().forEach(step -> System.out.println("  " + step));
        PartitionRun run = PartitionRun.of(plan, fault);
        System.out.println("  checked " + run.checks());
        return run;
    }

    private static Step cutOff(int site, Duration lasts) {
        return new Step(Map.of(site, 1), Set.of(), Set.of(), lasts);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyPartDoesWhatTheRuleAllowsAndAllAgreeAfterwards(long seed) {
        PartitionPlan plan = PartitionPlan.draw(seed);
        assertThat(run(plan, Fault.NONE).violations()).as("%s", plan).isEmpty();
    }

    /** An anonymous fetch in this open mesh needs the links through two routers, because it has only one public node. */
    @Test
    void aFleetBehindNatHasItsFullPathsBackAfterItsRecordsHaveExpired() {
        Site laptop = new Site(Access.NAT, 1);
        PartitionPlan plan = new PartitionPlan(
                1,
                false,
                List.of(PUBLIC, laptop, new Site(Access.NAT, 2), new Site(Access.NAT_THAT_CHANGES_PORTS, 1)),
                List.of(cutOff(2, Duration.ofMinutes(130)), Step.WHOLE));

        PartitionRun run = run(plan, Fault.NONE);

        assertThat(run.violations()).isEmpty();
        assertThat(run.checks()).containsKeys(Property.LINKS, Property.ANONYMOUS_FETCH, Property.FULL_PATH);
    }

    @Test
    void aDeviceBehindNatWorksAgainAfterDays() {
        PartitionPlan plan = new PartitionPlan(
                1,
                true,
                List.of(PUBLIC, new Site(Access.NAT, 1)),
                List.of(cutOff(1, Duration.ofHours(50)), Step.WHOLE));
        assertThat(run(plan, Fault.NONE).violations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "SHORT_PATHS, 5, FULL_PATH",
        "NO_SHORT_PATHS, 5, CALL",
        "RESTING_DIALS, 2, CALL",
        "UNTOLD_ROOTS, 2, AGREEMENT"
    })
    void aPlantedFaultIsFound(Fault fault, int size, Property broken) {
        Step cut = new Step(Map.of(0, 1, 2, 1), Set.of(), Set.of(), Duration.ofMinutes(95));
        List<Step> steps = size == 2
                ? List.of(cut, Step.WHOLE)
                : List.of(new Step(cut.sides(), Set.of(), Set.of(), Duration.ZERO));
        PartitionPlan plan = new PartitionPlan(1, false, Collections.nCopies(size, PUBLIC), steps, false);

        assertThat(run(plan, fault).violations()).map(Violation::property).contains(broken);
    }
}
