package org.nonos.mesh.rendezvous;

import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Where a stream goes, and over which circuits it may.
 *
 * @param node the circuit's last hop; may be this node
 * @param isolation streams with different ones never share a circuit
 * @param avoid relays that a new circuit shares only where there is no other way
 */
public record StreamRoute(NodeId node, String isolation, Set<NodeId> avoid) {

    StreamRoute(NodeId node, String isolation) {
        this(node, isolation, Set.of());
    }
}
