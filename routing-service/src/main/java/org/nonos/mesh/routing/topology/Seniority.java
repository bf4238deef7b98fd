package org.nonos.mesh.routing.topology;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.trust.TrustLevel;

/** Ranks the {@link EstablishedNodes} from public facts alone, and tells the door table: hourly, and sooner after a start, while trust and address checks report. */
public final class Seniority {

    private static final Backoff PAUSES = new Backoff(15_000, 3_600_000);

    private final Nodes nodes;
    private final FirstSeen seen;
    private final int limit;
    private long dueAtMillis = Long.MIN_VALUE;
    private long pauseMillis = PAUSES.firstMillis();

    public Seniority(Nodes nodes, FirstSeen seen, int limit) {
        this.nodes = nodes;
        this.seen = seen;
        this.limit = limit;
    }

    /** Empty until the next ranking is due. */
    public Optional<EstablishedNodes> tick(VerifiedNodes verified, Clocks now) {
        if (now.steadyMillis() < dueAtMillis) {
            return Optional.empty();
        }
        dueAtMillis = now.steadyMillis() + pauseMillis;
        pauseMillis = PAUSES.after(pauseMillis);
        List<NodeId> seniors = seen.seniors(now.believedMillis());
        List<NodeId> trusted = nodes.all().stream()
                .filter(it -> it.verdict() == TrustLevel.TRUSTED)
                .map(Relay::id)
                .toList();
        EstablishedNodes established =
                new EstablishedNodes(Stream.of(trusted, verified.firstOfEachNetwork(seniors), seniors)
                        .flatMap(List::stream)
                        .distinct()
                        .limit(limit)
                        .toList());
        nodes.doors().reserveFor(established);
        return Optional.of(established);
    }
}
