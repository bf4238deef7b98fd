package org.nonos.mesh.rendezvous;

import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Where a stream goes, and over which circuits it may.
 *
 * @param node the circuit's last hop; may be this node
 * @param isolation streams with different ones never share a circuit
 * @param avoid relays that a new circuit shares only where there is no other way
 * @param hostedService the id of this node's service for which the stream is opened; empty for a client
 */
public record StreamRoute(NodeId node, String isolation, Set<NodeId> avoid, String hostedService) {

    /** Of a client. */
    public StreamRoute(NodeId node, String isolation, Set<NodeId> avoid) {
        this(node, isolation, avoid, "");
    }

    StreamRoute(NodeId node, String isolation, ExposedService hosted) {
        this(node, isolation, Set.of(), hosted.id());
    }

    StreamRoute(NodeId node, String isolation) {
        this(node, isolation, Set.of());
    }
}
