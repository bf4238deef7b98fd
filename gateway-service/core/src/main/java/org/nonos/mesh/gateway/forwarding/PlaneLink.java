package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.circuit.LinkCircuits;
import org.nonos.mesh.onion.circuit.MemoryAccount;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;

/** A link that stands: its circuits, what waits for it, its cycle and its padding. */
final class PlaneLink {

    final NodeId peer;
    final LinkCircuits<CircuitPort> circuits;
    final TokenBucket creates;
    final MemoryAccount account;
    final LinkQueue queue;
    final LinkCycle cycle;
    final LinkPadding padding;
    final FareMeter meter;

    /** Whether the shell has been asked to keep few cells between this queue and the wire. */
    boolean keptShort;
    /** Whether it is among those that shall be asked to take cells. */
    boolean touched;
    /** Whether it is among those that {@link LinkUpkeep} looks after. */
    boolean awake;

    /** How many of this node's circuits began here lately. */
    double ownCircuits;

    /** The padding that the peer has asked for. */
    ControlBody.LinkPadding peersWish = LinkUpkeep.NO_NEED;

    PlaneLink(
            NodeId peer,
            LinkCircuits<CircuitPort> circuits,
            TokenBucket creates,
            MemoryAccount account,
            LinkQueue queue,
            LinkCycle cycle,
            LinkPadding padding,
            FareMeter meter) {
        this.meter = meter;
        this.peer = peer;
        this.circuits = circuits;
        this.creates = creates;
        this.account = account;
        this.queue = queue;
        this.cycle = cycle;
        this.padding = padding;
    }
}
