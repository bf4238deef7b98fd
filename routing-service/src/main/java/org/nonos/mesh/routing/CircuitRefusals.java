package org.nonos.mesh.routing;

import java.util.Optional;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.ShortPathRule;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/** Why there is no circuit, in words for the operator. */
final class CircuitRefusals {

    static final String SHORT_PATH = Secrecy.SHORT_PATH;

    private final NodeId self;
    private final Nodes nodes;
    private final ShortPathRule rule;

    CircuitRefusals(NodeId self, Nodes nodes, ShortPathRule rule) {
        this.rule = rule;
        this.self = self;
        this.nodes = nodes;
    }

    /** Empty where circuits can end at the node. */
    Optional<Decoded<LentCircuit>> of(NodeId destination, CircuitPurpose purpose) {
        Optional<Relay> node = nodes.hop(destination);
        if (destination.equals(self) && purpose == CircuitPurpose.GENERAL) {
            return refused("destination-self", "the destination is this node itself; no circuit is needed");
        }
        if (node.isEmpty() || (node.get().isGuest() && purpose == CircuitPurpose.GENERAL)) {
            return refused("destination-unknown", "no record of " + destination.shortName() + " is known yet");
        }
        if (node.get().isBanned() && !purpose.acceptsBanned()) {
            return refused("destination-distrusted", destination.shortName() + " is banned");
        }
        return node.get().verdict() == TrustLevel.DISTRUSTED && !purpose.acceptsDistrusted()
                ? refused("destination-distrusted", destination.shortName() + " is distrusted")
                : Optional.empty();
    }

    private static Optional<Decoded<LentCircuit>> refused(String code, String sentence) {
        return Optional.of(Decoded.refused(code, sentence));
    }

    static Decoded<LentCircuit> noPathToSelf() {
        return Decoded.refused("destination-self", "the mesh has too few links for a circuit back to this node");
    }

    static Decoded<LentCircuit> busy(int waiting) {
        return Decoded.refused(
                "busy",
                Plurals.count(waiting, "request for a circuit is", "requests for circuits are") + " waiting already");
    }

    static Decoded<LentCircuit> outOfAttempts(CircuitRequest request) {
        return Decoded.refused(
                "build-failed",
                Plurals.count(request.attempts, "circuit") + " could not be built; the last failed with "
                        + request.lastFailure());
    }

    Decoded<LentCircuit> shortPath(CircuitRequest request) {
        return Decoded.refused(SHORT_PATH, rule.explain(request.secrecy));
    }

    Decoded<LentCircuit> outOfTime(CircuitRequest request, boolean lineUp) {
        String name = request.path.destination().shortName();
        String last = request.lastFailure();
        if (!lineUp) {
            return Decoded.refused("gateway-away", "routing is not connected to the gateway");
        }
        if (request.hasOnlyShortPath()) {
            return shortPath(request);
        }
        if (last.equals("no-path")) {
            return Decoded.refused(
                    "no-path", "no path to " + name + ": no known chain of relays leads there from a connected peer");
        }
        if (last.equals(CircuitBuilder.UNCERTIFIED)) {
            return Decoded.refused(
                    "no-path",
                    "no path to " + name
                            + ": that node or a relay has no onion key that its pinned post-quantum key has signed;"
                            + " if it has gone back to release 0.6.0, run mesh peers unpin with its address");
        }
        String why = last.isEmpty() ? "" : "; the last failed with " + last;
        return Decoded.refused("build-failed", "no circuit to " + name + " was ready in time" + why);
    }

    boolean isAbsent(NodeId destination) {
        return nodes.absent().contains(destination);
    }
}
