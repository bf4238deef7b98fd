package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.gateway.forwarding.Circuit.Relayed;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.FareTerms;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.time.ProofCycles;

/** A hop's part in a fare: it takes an offer on credit, keeps one share, offers the rest on, and tells the origin. */
final class RelayFares {

    /** An origin offers once a cycle, lowers that at most once for each hop, and withdraws. */
    private static final int OFFERS_IN_CYCLE = 4 * FareTerms.MAX_SHARES;

    private final Circuits circuits;
    private final LinkFares links;
    private final double offersPerSecond;

    RelayFares(Circuits circuits, LinkFares links, ProofCycles cycles) {
        this.circuits = circuits;
        this.links = links;
        this.offersPerSecond = OFFERS_IN_CYCLE * 1_000.0 / cycles.lengthMillis();
    }

    /** False for one too many, or one before the circuit has keys. */
    boolean offered(Relayed circuit, FareTerms offer) {
        CircuitPort previous = circuit.streamPort();
        PortFare.Payee payee = previous.fare instanceof PortFare.Payee known
                ? known
                : new PortFare.Payee(
                        circuit,
                        new TokenBucket(offersPerSecond, OFFERS_IN_CYCLE, circuits.nowMillis),
                        circuits.counts);
        if (circuit.keys == null || !payee.offers.take(circuits.nowMillis)) {
            return false;
        }
        previous.fare = payee;
        circuit.metered = true;
        boolean goesOn = offer.fare() == payee.terms.fare() && offer.shares() <= payee.terms.shares();
        payee.agree(goesOn || links.mayTake(previous.link, offer) ? offer : FareTerms.NONE);
        links.send(previous, ControlBody.Fare.What.ANSWER, payee.terms);
        passOn(circuit, payee);
        return true;
    }

    private void passOn(Relayed circuit, PortFare.Payee payee) {
        int fare = payee.terms.fare();
        int precedence = Fares.takes(links.stance().lowestFare(), fare) ? fare : 0;
        links.precedence(payee.port, precedence);
        FareTerms onward = payee.terms.onward();
        CircuitPort next = circuit.nextAnswered ? circuit.next : null;
        if (next == null) {
            confirm(circuit, payee, !onward.isNone());
            return;
        }
        links.precedence(next, precedence);
        PortFare.Payer payer = next.fare instanceof PortFare.Payer known ? known : new PortFare.Payer(next, null);
        boolean pays = !payer.terms.isNone();
        boolean offers =
                !onward.isNone() && payer.unanswered() < OFFERS_IN_CYCLE && (pays || links.mayOffer(next.link, onward));
        if (offers || pays) {
            links.offer(payer, offers ? onward : FareTerms.NONE);
        }
        if (!offers) {
            confirm(circuit, payee, !onward.isNone());
        }
    }

    /** The next hop has answered; false where it had not been asked. */
    boolean answered(Relayed circuit, PortFare.Payer payer, FareTerms answer) {
        boolean wasOffer = !payer.terms.isNone();
        if (!payer.answered(answer)) {
            return false;
        }
        if (wasOffer && payer.isSettled() && circuit.streamPort().fare instanceof PortFare.Payee payee) {
            confirm(circuit, payee, answer.isNone());
        }
        return true;
    }

    /** The next hop takes no more; false where it took nothing. */
    boolean stopped(Relayed circuit, PortFare.Payer payer) {
        if (!payer.stopped()) {
            return false;
        }
        if (!payer.terms.isNone() && circuit.streamPort().fare instanceof PortFare.Payee payee) {
            links.offer(payer, FareTerms.NONE);
            confirm(circuit, payee, true);
        }
        return true;
    }

    /** A hop that has never been paid says nothing: its origin may not know of fares. */
    private void confirm(Relayed circuit, PortFare.Payee payee, boolean nextRefused) {
        if (!payee.terms.isNone() || !payee.told.isNone()) {
            payee.told = payee.terms;
            circuits.sendTo(circuit, new RelayMessage.Fared(payee.terms, nextRefused));
        }
    }

    /** A cell has come and been dealt with. A peer whose credit is used up becomes free traffic. */
    void carried(Relayed circuit) {
        CircuitPort previous = circuit.streamPort();
        if (previous.fare instanceof PortFare.Payee payee
                && !payee.terms.isNone()
                && previous.link.meter.creditGiven() <= 0) {
            payee.stop();
            links.send(previous, ControlBody.Fare.What.STOP, FareTerms.NONE);
            passOn(circuit, payee);
        }
        links.counted(previous.link);
        if (circuit.next != null) {
            links.counted(circuit.next.link);
        }
    }
}
