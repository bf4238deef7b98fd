package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.FareTerms;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.fee.FeeStance;

/** Fares as links see them: what trust allows, what it is told, and the FARE cells of a payer. */
final class LinkFares {

    /** Less credit than for so many cells is not worth the cells that agree on it. */
    private static final int LEAST_CELLS = 64;

    private final Circuits circuits;

    private FeeStance stance = FeeStance.OFF;

    LinkFares(Circuits circuits) {
        this.circuits = circuits;
    }

    FeeStance stance() {
        return stance;
    }

    void stance(FeeStance now) {
        if (!now.isOn()) {
            circuits.links.values().forEach(link -> link.meter.forgetLimit());
        }
        stance = now;
    }

    void limit(CreditLimit limit) {
        PlaneLink link = circuits.links.get(limit.peer());
        if (link != null) {
            link.meter.limit(limit);
        }
    }

    /** Fares are offered only to a peer that has given enough credit. */
    boolean mayOffer(PlaneLink link, FareTerms terms) {
        return stance.isOn() && link.meter.creditGot() >= (long) LEAST_CELLS * terms.units();
    }

    boolean mayTake(PlaneLink link, FareTerms terms) {
        return stance.isOn() && link.meter.creditGiven() >= (long) LEAST_CELLS * terms.units();
    }

    void offer(PortFare.Payer payer, FareTerms terms) {
        payer.port.fare = payer;
        payer.offered(terms);
        send(payer.port, ControlBody.Fare.What.OFFER, terms);
    }

    /** Behind the cells of the circuit that wait already. */
    void send(CircuitPort port, ControlBody.Fare.What what, FareTerms terms) {
        circuits.sendUnpaid(port, ControlBody.fareCell(0, new ControlBody.Fare(what, terms)));
    }

    /** @param fare 0: none */
    void precedence(CircuitPort port, int fare) {
        if (port.link.queue.rank(port, fare) && !port.link.keptShort) {
            port.link.keptShort = true;
            circuits.emit(new ForwardingEffect.KeepQueueShort(port.link.peer));
        }
    }

    /** Something may have been counted on the link. */
    void counted(PlaneLink link) {
        if (link.meter.untold() >= Fares.CHEQUE_UNITS) {
            tell(link);
        }
    }

    void tell(PlaneLink link) {
        if (link.meter.untold() > 0) {
            circuits.emit(new ForwardingEffect.Counted(link.meter.tell(link.peer, link.queue.takeCongested())));
        }
    }

    void tick() {
        if (circuits.fareAlarm.rings(circuits.nowMillis)) {
            circuits.links.values().forEach(this::tell);
        }
    }
}
