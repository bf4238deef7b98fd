package org.nonos.mesh.kit.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.clock.StoreClock;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

/**
 * Gives a core the {@linkplain Clocks#believedMillis believed time} of its store, which also leaves out a jump between two runs. The time
 * is stored only together with the core's own writes, so an idle layer writes nothing.
 */
public final class AgeingCore<I, E> implements LayerCore<I, E> {

    private final StoreClock clock;
    private final LayerCore<I, E> core;
    private final Function<List<Write>, E> persist;

    /**
     * @param start makes the core from the first reading of the clocks
     * @param persist makes the effect that commits rows
     */
    public AgeingCore(
            Rows rows, ClockCheck check, Function<Clocks, LayerCore<I, E>> start, Function<List<Write>, E> persist) {
        this.clock = new StoreClock(rows, check::confirms);
        this.core = start.apply(clock.believe(check.read()));
        this.persist = persist;
    }

    @Override
    public void step(I input, Clocks clocks, Effects<E> out) {
        List<E> effects = new ArrayList<>();
        core.step(input, clock.believe(clocks), effects::add);
        List<Write> writes = new ArrayList<>();
        if (effects.stream().anyMatch(Durable.class::isInstance)) {
            clock.save(writes);
        }
        if (!writes.isEmpty()) {
            out.add(persist.apply(writes));
        }
        out.addAll(effects);
    }
}
