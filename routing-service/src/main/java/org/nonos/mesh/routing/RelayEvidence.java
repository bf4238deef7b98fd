package org.nonos.mesh.routing;

import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.BlockingGuards;
import org.nonos.mesh.routing.path.Guards;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.Suspects;
import org.nonos.mesh.routing.path.Weights;
import org.nonos.mesh.routing.topology.Nodes;

/**
 * What circuits tell of their relays: for trust's private tally, for the guards and for the next path. The conduct of a
 * destination in use is for its user to report; a relay's is known here only.
 */
final class RelayEvidence {

    private static final int MOST_AT_ONCE = 10_000;

    private final Nodes nodes;
    private final Weights weights;
    private final Guards guards;
    private final BlockingGuards blocking;
    private final Suspects suspects;

    RelayEvidence(Nodes nodes, Weights weights, Guards guards, BlockingGuards blocking, Suspects suspects) {
        this.weights = weights;
        this.blocking = blocking;
        this.nodes = nodes;
        this.guards = guards;
        this.suspects = suspects;
    }

    // While it is built

    /** A hop finished its handshake. */
    void answered(NodeId hop) {
        suspects.clear(hop);
    }

    void built(Path path, Clocks clocks) {
        // A mirror must not move up among the guards by being used directly.
        if (!path.isDirect()) {
            guards.completed(path.hops().getFirst(), path.destination(), clocks.wallMillis());
            blocking.built(path, clocks.wallMillis());
        }
    }

    /**
     * A relay is so late that another path is tried. {@link BlockingGuards} compares that path with this one, and so must hear now what
     * the timeout would tell it too late.
     */
    void overtaken(Path path, CircuitPurpose purpose, NodeId hop, Clocks clocks) {
        if (hop.equals(path.hops().getFirst())) {
            blocking.ignored(hop, clocks.wallMillis());
        } else if (testsGuard(path, purpose)) {
            blocking.failedBehind(path, clocks.wallMillis());
        }
    }

    /**
     * @param overtaken whether {@link #overtaken} has been called for this build
     * @param hop which did not answer as it should
     * @param ownDoing whether none had a part in it
     * @param outOfService whether the hop has said that it takes no circuits at present
     */
    void failed(
            Path path,
            CircuitPurpose purpose,
            NodeId hop,
            boolean ownDoing,
            boolean outOfService,
            boolean overtaken,
            Clocks clocks,
            Effects<RoutingEffect> out) {
        suspects.add(hop, clocks.steadyMillis());
        if (ownDoing || path.isDirect()) {
            return;
        }
        NodeId first = path.hops().getFirst();
        if (hop.equals(first)) {
            guards.silent(first, clocks.wallMillis());
            blocking.ignored(first, clocks.wallMillis());
        } else {
            boolean atDestination = hop.equals(path.destination());
            guards.failedBehind(first, path.destination(), atDestination, clocks.wallMillis());
            if (testsGuard(path, purpose) && !overtaken) {
                blocking.failedBehind(path, clocks.wallMillis());
            }
        }
        // A destination that is out of service has promised nothing. A relay gets no such excuse, or it could choose
        // its circuits.
        if (!(outOfService && hop.equals(path.destination()))) {
            out.add(new RoutingEffect.Observe(hop, 0, 1, "circuit-failed-at-hop"));
        }
    }

    /** A visitor chooses the rendezvous point of a hidden service, and must not be able to move the host to another guard. */
    private static boolean testsGuard(Path path, CircuitPurpose purpose) {
        return path.hops().size() > 1 && purpose != CircuitPurpose.SERVICE_RENDEZVOUS;
    }

    // In use

    void carried(OriginCircuit circuit, Clocks clocks) {
        if (circuit.path.hops().size() > 1) {
            blocking.carried(circuit.path, clocks.wallMillis());
        }
    }

    void stalled(OriginCircuit circuit, Clocks clocks) {
        if (testsGuard(circuit.path, circuit.purpose)) {
            blocking.stalled(circuit.path, clocks.wallMillis());
        }
    }

    void released(OriginCircuit circuit, RoutingInput.Release release, Clocks clocks, Effects<RoutingEffect> out) {
        release.suspect().filter(circuit.path.hops()::contains).ifPresent(suspect -> {
            suspects.add(suspect, clocks.steadyMillis());
            if (circuit.path.relays().contains(suspect)) {
                out.add(new RoutingEffect.Observe(suspect, 0, 1, "blamed-by-user"));
            }
        });
        if (release.outcome() == CircuitOutcome.SILENT && !circuit.path.isDirect()) {
            silent(circuit, out);
            stalled(circuit, clocks);
        } else if (release.outcome() == CircuitOutcome.WORKED && !circuit.hasHeld) {
            circuit.hasHeld = true;
            circuit.path.relays().forEach(nodes::heldCircuit);
        }
    }

    /** Who of them it was nobody knows: it counts a little against each, and against whoever stalls each time. */
    private void silent(OriginCircuit circuit, Effects<RoutingEffect> out) {
        guards.diedInUse(circuit.firstHop());
        for (NodeId relay : circuit.path.relays()) {
            out.add(new RoutingEffect.Observe(relay, 0, 1, "silent-in-use"));
        }
    }

    /** Which of the two it was nobody knows: they are only avoided. */
    void withheld(Path path, int hop, Clocks clocks) {
        path.hops().stream()
                .limit(Math.max(0, hop + 1))
                .skip(Math.max(0, hop - 1))
                .forEach(node -> suspects.withheld(node, clocks.steadyMillis()));
    }

    /** New circuits avoid a hop that is about to stop, and nothing counts against it. */
    void stops(Path path, int hop, Clocks clocks) {
        if (hop >= 0 && hop < path.hops().size()) {
            suspects.add(path.hops().get(hop), clocks.steadyMillis());
        }
    }

    void closed(OriginCircuit circuit, CircuitEnd end, Clocks clocks) {
        if (!circuit.isIdle() && !end.isOwnDoing() && !circuit.path.isDirect()) {
            guards.diedInUse(circuit.firstHop());
            if (circuit.firstAnswer.isAwaited()) {
                stalled(circuit, clocks);
            }
        }
    }

    /** The relays earn one unit for every MiB that they passed on, and the circuit's rate shows how fast they are at least. */
    void used(OriginCircuit circuit, Clocks clocks, Effects<RoutingEffect> out) {
        weights.carried(circuit.path, circuit.rate.measure(circuit.use, clocks.steadyMillis()), clocks.wallMillis());
        long mebibytes = Math.max(0, circuit.use.bytesIn() + circuit.use.bytesOut()) >> 20;
        int fresh = Math.clamp(mebibytes - circuit.observedMebibytes, 0, MOST_AT_ONCE);
        circuit.observedMebibytes = Math.max(mebibytes, circuit.observedMebibytes);
        if (fresh > 0) {
            for (NodeId relay : circuit.path.relays()) {
                out.add(new RoutingEffect.Observe(relay, fresh, 0, "relayed"));
            }
        }
    }
}
