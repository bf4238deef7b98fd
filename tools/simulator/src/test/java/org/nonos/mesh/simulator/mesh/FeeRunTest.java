package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FeeRunTest {

    @Test
    void wholeNodesComeToPayFromWhatTheyEarnAndTheirBalancesAddUpToZero() {
        FeeRun.Result found =
                new FeeRun(FeesCommand.plan(8, 2, 0, true, 1), new FeeRun.Load(4_096, 6, 0, 0)).run((_, _) -> {});

        assertThat(found.payments().get(FeeRun.Role.RELAYS_AND_SEEDS))
                .satisfies(its -> assertThat(2 * its.inFull).isGreaterThan(its.all));
        assertThat(found.ringsClosed()).isPositive();
        assertThat(found.balances()).isZero();
    }
}
