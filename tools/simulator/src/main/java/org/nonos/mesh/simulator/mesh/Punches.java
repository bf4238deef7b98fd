package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.nonos.mesh.discovery.DiscoveryEffect;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Models simultaneous opens. Two nodes connect if each dials the address at which it would see the other, within the same seconds. */
final class Punches {

    /** The gateway keeps a punch up for this long. */
    private static final long LIFE_MICROS = 6_000_000;

    private record Half(SimulatedNode from, SimulatedNode to) {}

    private final List<Half> open = new ArrayList<>();
    private final BiConsumer<SimulatedNode, SimulatedNode> connect;

    Punches(BiConsumer<SimulatedNode, SimulatedNode> connect) {
        this.connect = connect;
    }

    void begin(SimulatedNode from, SimulatedNode to, DiscoveryEffect.Punch punch) {
        from.after(1_000L * punch.waitMillis(), () -> {
            Half half = new Half(from, to);
            if (punch.endpoint().equals(to.endpointSeenBy(from)) && from.reaches(to)) {
                if (open.remove(new Half(to, from))) {
                    connect.accept(from, to);
                } else {
                    open.add(half);
                }
            }
            from.after(LIFE_MICROS, () -> {
                open.remove(half);
                if (!from.isLinked(to.id())) {
                    from.dialFailed(to.id(), LinkEnd.UNREACHABLE);
                }
            });
        });
    }

    void died(SimulatedNode node) {
        open.removeIf(half -> half.from() == node);
    }
}
