package org.nonos.mesh.gateway.forwarding;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.Circuit.Origin;
import org.nonos.mesh.gateway.forwarding.Circuit.Relayed;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.LinkSlot;
import org.nonos.mesh.onion.circuit.MemoryAccount;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** Links and the cells that come over them: which circuit a cell is of, and what its command asks. */
final class LinkSide {

    private final Circuits circuits;
    private final OriginSide origins;
    private final RelaySide relays;
    private final LinkUpkeep upkeep;
    private final FareSide fares;

    LinkSide(Circuits circuits, OriginSide origins, RelaySide relays, LinkUpkeep upkeep, FareSide fares) {
        this.fares = fares;
        this.circuits = circuits;
        this.origins = origins;
        this.relays = relays;
        this.upkeep = upkeep;
    }

    // Links

    void up(NodeId peer, boolean weOpened, byte[] secret) {
        down(peer);
        double perSecond = circuits.limits.createsPerSecondPerLink();
        long nowMillis = circuits.nowMillis;
        MemoryAccount account = circuits.memory.child();
        PlaneLink link = new PlaneLink(
                peer,
                circuits.openLink(weOpened, secret),
                new TokenBucket(perSecond, 30 * perSecond, nowMillis),
                account,
                new LinkQueue(circuits.arena, circuits.limits.circuitQueueCells()),
                new LinkCycle(nowMillis),
                new LinkPadding(circuits.random, nowMillis),
                new FareMeter(circuits.counts.earnedUnits));
        circuits.links.put(peer, link);
        upkeep.begin(link);
        relays.linkUp(link, weOpened);
    }

    void down(NodeId peer) {
        PlaneLink link = circuits.links.remove(peer);
        if (link != null) {
            for (CircuitPort port : link.circuits.close()) {
                link.queue.drop(port);
                circuits.close(port.circuit, DestroyReason.LINK_CLOSED, CircuitEnd.LINK_CLOSED, peer);
            }
            circuits.rest(link);
            fares.links.tell(link);
        }
    }

    void writable(NodeId peer) {
        PlaneLink link = circuits.links.get(peer);
        if (link != null && !link.queue.isEmpty()) {
            circuits.touch(link);
        }
    }

    // Cells

    void cell(NodeId peer, byte[] cell) {
        PlaneLink link = circuits.links.get(peer);
        String refusal = link == null ? "cell-without-link" : Cell.headRefusal(cell);
        if (link == null) {
            circuits.refused(refusal);
        } else if (!refusal.isEmpty()) {
            circuits.blame(peer, refusal);
        } else {
            CellCommand command = Cell.command(cell);
            if (command.isRelay()) {
                link.padding.active(circuits.nowMillis);
                relay(link, command, cell);
                return;
            }
            control(link, command, cell);
        }
        circuits.arena.give(cell);
    }

    private void control(PlaneLink link, CellCommand command, byte[] cell) {
        switch (command) {
            case CREATE -> create(link, cell);
            case CREATED -> created(link, find(link, cell), cell);
            case DESTROY -> destroyed(find(link, cell), ControlBody.destroyReason(cell));
            case FARE -> fare(find(link, cell), cell);
            case LINK_CYCLE -> upkeep.cycle(link, cell);
            case LINK_PADDING -> upkeep.padding(link, cell);
            case PADDING -> upkeep.padded(link, cell);
            case RELAY, RELAY_EARLY -> throw new IllegalStateException("cells of circuits are dealt with elsewhere");
        }
    }

    private @Nullable CircuitPort find(PlaneLink link, byte[] cell) {
        LinkSlot<CircuitPort> slot = link.circuits.get(Cell.circuitId(cell));
        if (slot == null) {
            return null;
        }
        slot.value().circuit.usedAtMillis = circuits.nowMillis;
        return slot.value();
    }

    /** The buffer goes on, or back to the arena. */
    private void relay(PlaneLink link, CellCommand command, byte[] cell) {
        CircuitPort port = find(link, cell);
        if (port == null) {
            // Cells may cross a DESTROY on their way: no offence.
            circuits.refused("cell-of-no-circuit");
            circuits.arena.give(cell);
            return;
        }
        circuits.counts.carried(port.circuit);
        PortFare fare = port.fare;
        if (fare != null) {
            fare.heard();
        }
        boolean passedOn = switch (port.circuit) {
            case Origin origin -> origins.arrived(link.peer, origin, command, cell);
            case Relayed relayed when port.role == CircuitPort.Role.PREVIOUS -> relays.forward(relayed, command, cell);
            case Relayed relayed -> relays.backward(link.peer, relayed, command, cell);
        };
        if (!passedOn) {
            circuits.arena.give(cell);
        }
        if (port.circuit.metered) {
            fares.carried(port.circuit);
        }
    }

    private void fare(@Nullable CircuitPort port, byte[] cell) {
        if (port == null) {
            circuits.refused("cell-of-no-circuit");
        } else {
            fares.cell(port, cell);
        }
    }

    private void create(PlaneLink link, byte[] cell) {
        switch (ControlBody.create(cell)) {
            case Decoded.Refused<ControlBody.Create>(String code, String ignored) -> circuits.blame(link.peer, code);
            case Decoded.Ok<ControlBody.Create>(ControlBody.Create create) ->
                relays.create(link, Cell.circuitId(cell), create);
        }
    }

    private void created(PlaneLink link, @Nullable CircuitPort port, byte[] cell) {
        if (port == null) {
            circuits.refused("cell-of-no-circuit");
            return;
        }
        byte[] reply = ControlBody.created(cell) instanceof Decoded.Ok<byte[]>(byte[] bytes) ? bytes : null;
        boolean expected = reply != null
                && switch (port.circuit) {
                    case Origin origin -> origins.created(origin, reply);
                    case Relayed relayed -> port.role == CircuitPort.Role.NEXT && relays.created(relayed, reply);
                };
        if (!expected) {
            circuits.blame(link.peer, "created-unexpected");
            circuits.close(port.circuit, DestroyReason.PROTOCOL, CircuitEnd.PROTOCOL, null);
        }
    }

    private void destroyed(@Nullable CircuitPort port, DestroyReason reason) {
        if (port == null) {
            return;
        }
        circuits.removePort(port);
        switch (port.circuit) {
            case Origin origin -> circuits.closeOrigin(origin, reason, CircuitEnd.destroyed(reason));
            case Relayed relayed -> {
                if (port.role == CircuitPort.Role.NEXT && !relayed.nextAnswered) {
                    relays.extendFailed(relayed, reason);
                } else {
                    circuits.closeRelayed(relayed, reason, null);
                }
            }
        }
    }
}
