package org.nonos.mesh.rendezvous;

import org.nonos.mesh.protocol.topology.VerifiedNodes;

/** Where there are any, points are drawn from these, and they are a second set of directories. */
public record VerifiedRelays(VerifiedNodes nodes) implements RelayInput, HostInput, ClientInput {}
