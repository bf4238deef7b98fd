package org.nonos.mesh.kit.loop;

import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Write;

/** Carries out a core's effects, on the loop's thread. It must not block for long. */
public interface EffectHandler<E> {

    /** What the effect wants durable; empty for effects that persist nothing. */
    default List<Write> writesOf(E effect) {
        return effect instanceof Durable durable ? durable.writes() : List.of();
    }

    /** Names the tables that peers fill, and whose rows the core also has in memory. They get no new rows while the disk is short of room. */
    default Set<String> tablesOfPeers() {
        return Set.of();
    }

    /** Does what the effect says. What it persists is already durable. */
    void carryOut(E effect);

    /** The effects that were due together have been carried out: what was gathered of them goes now. */
    default void flush() {}
}
