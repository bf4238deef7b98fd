package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.gateway.forwarding.Circuit.Origin;
import org.nonos.mesh.gateway.forwarding.Circuit.Relayed;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Decoded;

/** Fares in the forwarding plane (docs/spec/fees.md): which part a cell of a paying circuit is for. */
final class FareSide {

    final LinkFares links;
    final OriginFares origins;
    private final RelayFares relays;
    private final Circuits circuits;

    FareSide(Circuits circuits, ProofCycles cycles) {
        this.circuits = circuits;
        this.links = new LinkFares(circuits);
        this.origins = new OriginFares(circuits, links, cycles);
        this.relays = new RelayFares(circuits, links, cycles);
    }

    /** A FARE cell. */
    void cell(CircuitPort port, byte[] cell) {
        if (!(ControlBody.fare(cell) instanceof Decoded.Ok<ControlBody.Fare>(ControlBody.Fare fare)
                && isExpected(port, fare))) {
            circuits.blame(port.link.peer, "fare-unexpected");
            circuits.close(port.circuit, DestroyReason.PROTOCOL, CircuitEnd.PROTOCOL, null);
        }
        circuits.fareAlarm.after(circuits.nowMillis);
    }

    private boolean isExpected(CircuitPort port, ControlBody.Fare fare) {
        return switch (port.circuit) {
            case Origin origin ->
                switch (fare.what()) {
                    case OFFER -> false;
                    case ANSWER -> origins.answered(origin, fare.terms());
                    case STOP -> origins.stopped(origin);
                };
            case Relayed relayed ->
                switch (fare.what()) {
                    case OFFER -> port.role == CircuitPort.Role.PREVIOUS && relays.offered(relayed, fare.terms());
                    case ANSWER ->
                        port.fare instanceof PortFare.Payer payer && relays.answered(relayed, payer, fare.terms());
                    case STOP -> port.fare instanceof PortFare.Payer payer && relays.stopped(relayed, payer);
                };
        };
    }

    /**
     * A relay cell of a metered circuit has been dealt with. Only here may a count lead to cells: between a cell and the change
     * of keys that it announces none must be sealed.
     */
    void carried(Circuit circuit) {
        circuits.fareAlarm.after(circuits.nowMillis);
        if (circuit.closed) {
            return;
        }
        switch (circuit) {
            case Origin origin -> origins.carried(origin);
            case Relayed relayed -> relays.carried(relayed);
        }
    }
}
