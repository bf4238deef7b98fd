package org.nonos.mesh.routing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.path.BlockingGuards;
import org.nonos.mesh.routing.path.FullPaths;
import org.nonos.mesh.routing.path.Guards;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathChooser;
import org.nonos.mesh.routing.path.ShortPathRule;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.RelayPins;
import org.nonos.mesh.routing.topology.TopologyTable;

/** What routing tells of itself: numbers after each tick, lists when it is asked. */
final class RoutingReport {

    private static final int MAX_DESCRIBED_EDGES = 10_000;

    private final Nodes nodes;
    private final RelayPins pins;
    private final TopologyTable topology;
    private final Guards guards;
    private final BlockingGuards blocking;
    private final CircuitPool pool;
    private final CircuitBuilder builder;
    private final CircuitRequests requests;
    private final FullPaths fullPaths;
    private final ShortPathRule rule;
    private final HeldBackWork heldBack;

    RoutingReport(
            Nodes nodes,
            RelayPins pins,
            TopologyTable topology,
            Guards guards,
            BlockingGuards blocking,
            CircuitPool pool,
            CircuitBuilder builder,
            CircuitRequests requests,
            FullPaths fullPaths,
            ShortPathRule rule,
            HeldBackWork heldBack) {
        this.rule = rule;
        this.heldBack = heldBack;
        this.fullPaths = fullPaths;
        this.nodes = nodes;
        this.pins = pins;
        this.topology = topology;
        this.guards = guards;
        this.blocking = blocking;
        this.pool = pool;
        this.builder = builder;
        this.requests = requests;
    }

    RoutingView view(Clocks clocks) {
        long aheadMillis = clocks.wallMillis() - clocks.steadyMillis();
        List<CircuitDescription> circuits = Stream.concat(
                        pool.circuits().map(it -> it.describe(postQuantum(it.path, it.onionKeys, clocks), aheadMillis)),
                        builder.circuits()
                                .map(it -> it.describe(postQuantum(it.path, it.onionKeys, clocks), aheadMillis)))
                .sorted(Comparator.comparingLong(CircuitDescription::handle))
                .toList();
        return new RoutingView(circuits, topology.edges(MAX_DESCRIBED_EDGES, clocks.wallMillis()));
    }

    private List<Boolean> postQuantum(Path path, List<Bytes32> onionKeys, Clocks clocks) {
        return IntStream.range(0, path.hops().size())
                .mapToObj(hop -> hop < onionKeys.size()
                        && pins.vouchesFor(path.hops().get(hop), onionKeys.get(hop), clocks.wallMillis()))
                .toList();
    }

    /** @param onionKeyReady whether this node can be a hop */
    RoutingFacts facts(boolean onionKeyReady, Clocks clocks) {
        long nowMillis = clocks.wallMillis();
        int nodesKnown = nodes.meshSize();
        Optional<Path> weakest = pool.circuits()
                .map(circuit -> circuit.path)
                .filter(path -> !path.isDirect())
                .max(Path.BY_ANONYMITY);
        boolean bypassed = nodesKnown > PathChooser.FEW_NODES && requests.wasBypassed(clocks.steadyMillis());
        return new RoutingFacts(
                requests.isLineUp(),
                onionKeyReady,
                nodesKnown,
                nodes.verifiedNetworks(),
                nodes.linked().size(),
                topology.countingEdges(nowMillis),
                pool.size(),
                builder.size(),
                (int) pool.circuits().filter(circuit -> !circuit.isIdle()).count(),
                requests.waiting(),
                bypassed || weakest.filter(Path::reduced).isPresent(),
                bypassed
                        ? "reduced anonymity: no circuit leads back to this node"
                        // A full circuit's label has the number of nodes at the time of its build.
                        : weakest.filter(path -> path.isShort() || nodesKnown > PathChooser.FEW_NODES)
                                .map(Path::label)
                                .orElseGet(() -> prospect(nodesKnown)),
                fullPaths.hasAny(nowMillis),
                fullPaths.knewAny() && !rule.goesOn(Secrecy.ANONYMOUS),
                heldBack.explanation(clocks),
                builder.history().builds(),
                builder.history().failures(),
                new RoutingFacts.GuardFacts(
                        guards.size(),
                        guards.usable(nowMillis),
                        guards.worstCompletionPercent(),
                        blocking.blockers(nowMillis)));
    }

    private static String prospect(int nodesKnown) {
        return nodesKnown <= PathChooser.FEW_NODES
                ? "reduced anonymity: " + PathChooser.known(nodesKnown)
                : "no circuit yet";
    }
}
