package org.nonos.mesh.routing;

import java.util.EnumMap;
import java.util.Map;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.ShortPathRule;

/** Remembers the latest request of each secrecy that had only a short path, so that the operator sees why work waits. */
final class HeldBackWork {

    private record Latest(NodeId destination, CircuitPurpose purpose, long untilMillis) {}

    private final ShortPathRule rule;
    private final long keepMillis;
    private final Map<Secrecy, Latest> latest = new EnumMap<>(Secrecy.class);

    HeldBackWork(ShortPathRule rule, long keepMillis) {
        this.rule = rule;
        this.keepMillis = keepMillis;
    }

    void note(CircuitRequest request, long steadyMillis) {
        latest.put(request.secrecy, new Latest(request.path.destination(), request.purpose, steadyMillis + keepMillis));
    }

    /** Returns why work waits, or an empty text once a full path is back. The least secret work has the most useful advice. */
    String explanation(Clocks clocks) {
        latest.values()
                .removeIf(it -> clocks.steadyMillis() >= it.untilMillis()
                        || rule.hopsOffered(it.destination(), it.purpose(), clocks.wallMillis()) >= Path.FULL_HOPS);
        return latest.keySet().stream().max(Enum::compareTo).map(rule::explain).orElse("");
    }
}
