package org.nonos.mesh.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;

class EngineTest {

    private final VirtualTime time = new VirtualTime();
    private final SimulatedHost host = new SimulatedHost(time, 5_000);
    private final SimulatedDisk disk = new SimulatedDisk(2_000);
    private final List<Object> seen = new ArrayList<>();

    private record Keep(List<Write> writes) implements Durable {}

    private SimulatedLoop<String, Object> acknowledging() {
        LayerCore<String, Object> core = (input, clocks, out) -> {
            out.add(input);
            out.add(new Keep(List.of(Write.put(input, new byte[1], new byte[1]))));
        };
        return new SimulatedLoop<>(core, disk, host.start(), seen::add);
    }

    @Test
    void thingsOfOneMomentHappenAsTheyWerePlannedHoweverLongAgo() {
        time.afterMillis(5_000, () -> seen.add("second"));
        time.passMillis(4_900);
        time.afterMillis(100, () -> seen.add("third"));
        time.afterMillis(99, () -> seen.add("first"));
        time.afterMillis(101, () -> seen.add("not yet"));
        time.passMillis(100);
        assertThat(seen).containsExactly("first", "second", "third");
    }

    @Test
    void aKilledProcessHasNeitherWrittenNorSaidWhatWasNotSynced() {
        SimulatedLoop<String, Object> loop = acknowledging();
        loop.tell("kept");
        time.passMillis(2);
        loop.tell("lost");
        time.passMillis(1);
        host.kill();
        time.passMillis(10);
        assertThat(seen).contains("kept").doesNotContain("lost");
        assertThat(disk.rows()).extracting(Write::table).containsExactly("kept");
    }

    @Test
    void anIdleCoreGetsTheFirstTickThatItNeedsAndNoOther() {
        var alarm = new LayerCore<Long, Object>() {
            long dueMillis = Long.MAX_VALUE;

            @Override
            public void step(Long setTo, Clocks clocks, Effects<Object> out) {
                dueMillis = setTo;
                out.add(clocks.steadyMillis());
            }

            @Override
            public long idleMillis(Clocks clocks) {
                return dueMillis - clocks.steadyMillis();
            }
        };
        SimulatedLoop<Long, Object> loop = new SimulatedLoop<>(alarm, disk, host.start(), seen::add);
        loop.repeat(Long.MAX_VALUE, 250);
        loop.schedule(9_000L, 10);
        loop.schedule(1_100L, 20);
        time.passMillis(60_000);
        assertThat(seen).containsExactly(0L, 10L, 20L, 1_250L);
    }

    @Test
    void aWireKeepsOrderAndRateAndLosesWhatIsOnItWhenCut() {
        Iterator<Long> travel = List.of(300_000L, 10_000L, 10_000L, 10_000L).iterator();
        SimulatedWire wire = new SimulatedWire(time, travel::next, 1_000);
        for (int bytes : new int[] {100, 100, 800, 1_000}) {
            wire.send(bytes, () -> seen.add(time.nowMillis()));
        }
        time.afterMillis(2_000, wire::cut);
        time.passMillis(5_000);
        assertThat(seen).containsExactly(400L, 400L, 1_010L);
    }

    @Test
    void settingTheTimeOfDayLeavesTheSteadyClock() {
        time.passMillis(7);
        host.moveClock(-1_000);
        assertThat(host.clocks()).isEqualTo(new Clocks(4_007, 7_000));
    }
}
