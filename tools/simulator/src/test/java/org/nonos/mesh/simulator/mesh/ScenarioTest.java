package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.simulator.mesh.Scenario.Happening;

class ScenarioTest {

    @Test
    void readsWhatHappensInTheOrderOfTime() {
        assertThat(Scenario.read(List.of("# two days", "1d   kill 0.1 30m   # a power cut", "", "90s join 3"))
                        .asOptional()
                        .orElseThrow()
                        .happenings())
                .containsExactly(
                        new Happening(90_000, new Scenario.Join(3, Conduct.HONEST)),
                        new Happening(86_400_000, new Scenario.Kill(0.1, 1_800_000)));
    }

    @Test
    void readsSharesAndTimesAsPeopleTypeThem() {
        assertThat(Scenario.read(List.of("1.5H\tClock\u00a050 % -7m", "2h churn 0,25", "3h join 2 Lying"))
                        .asOptional()
                        .orElseThrow()
                        .happenings())
                .containsExactly(
                        new Happening(5_400_000, new Scenario.SetClocks(0.5, -420_000)),
                        new Happening(7_200_000, new Scenario.BeginChurn(0.25)),
                        new Happening(10_800_000, new Scenario.Join(2, Conduct.LYING)));
    }

    @Test
    void aLineThatIsNotUnderstoodIsNamed() {
        for (String line : List.of(
                "2h partition 0.5",
                "soon kill 0.1 30m",
                "2h leave 0.1 3h",
                "2h explode 1",
                "2 join 1",
                "1h leave 20",
                "1h uplink 1 0",
                "1h visit 5",
                "1h leave 0.1.2",
                "1h join 2 rude",
                "99999999999999999999d join 1")) {
            assertThat(Scenario.read(List.of("1h join 1", line)))
                    .as(line)
                    .isInstanceOfSatisfying(
                            Decoded.Refused.class,
                            refused -> assertThat(refused.detail()).startsWith("line 2: \"" + line));
        }
    }
}
