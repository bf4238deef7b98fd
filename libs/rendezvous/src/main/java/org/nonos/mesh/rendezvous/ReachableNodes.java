package org.nonos.mesh.rendezvous;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;

/** @param others whom a circuit can reach, without this node */
public record ReachableNodes(List<NodeId> others) implements RelayInput, HostInput, ClientInput {}
