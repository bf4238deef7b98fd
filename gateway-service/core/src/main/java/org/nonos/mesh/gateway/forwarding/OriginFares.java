package org.nonos.mesh.gateway.forwarding;

import java.util.Map;
import org.nonos.mesh.gateway.forwarding.Circuit.Origin;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.FareTerms;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.time.ProofCycles;

/**
 * The origin's part in a fare: it offers a share for each hop, pays no further than hops take it, and stops where one does
 * not confirm what it should have got. It needs no timer, since a circuit costs nothing while no cell comes.
 */
final class OriginFares {

    /** Most circuits carry less, and agreeing on a fare would double their cells. The same for every order, so that it marks none. */
    private static final long FREE_BYTES = 32L * Cell.CELL_BYTES;

    private static final int CONFIRM_MILLIS = 30_000;

    /** For each offer: of its terms, that the next hop has stopped, that this one has. */
    private static final int CONFIRMATIONS = 3;

    private static final int MOST_CONFIRMATIONS = 4 * CONFIRMATIONS;

    /** Are under way when an offer is withdrawn, as a rule. */
    private static final int RESERVE_CELLS = 256;

    /** Above the fetches that a node runs at once. */
    private static final int MOST_BUDGETS = 1_024;

    private final Circuits circuits;
    private final LinkFares links;
    private final long cycleMillis;
    private final Map<Long, OriginFare.Budget> budgets = new BoundedMap<>(MOST_BUDGETS);

    OriginFares(Circuits circuits, LinkFares links, ProofCycles cycles) {
        this.circuits = circuits;
        this.links = links;
        this.cycleMillis = cycles.lengthMillis();
    }

    /** The circuit is ready. */
    void order(Origin origin, FareOrder order) {
        if (order.fare() > 0 && origin.layers.hops() <= FareTerms.MAX_SHARES) {
            OriginFare.Budget budget = order.isOrdinary()
                    ? new OriginFare.Budget(order.atMostUnits())
                    : budgets.computeIfAbsent(order.budget(), _ -> new OriginFare.Budget(order.atMostUnits()));
            OriginFare fare = new OriginFare(origin, order, budget);
            fare.offerAtMillis = circuits.nowMillis;
            fare.offerAtBytes = origin.bytesIn + origin.bytesOut + FREE_BYTES;
            origin.fare = fare;
            origin.metered = true;
        }
    }

    /** A cell has come and been dealt with. */
    void carried(Origin origin) {
        OriginFare fare = origin.fare;
        if (fare == null) {
            return;
        }
        int hops = fare.confirmed.length;
        if (fare.paidHops() > 0 && !canPay(fare)) {
            offer(fare, 0);
        } else if (circuits.nowMillis > fare.confirmByMillis) {
            circuits.emit(new ForwardingEffect.FareWithheld(origin.handle, fare.unconfirmedHop()));
            fare.offerAtMillis = Long.MAX_VALUE;
            offer(fare, 0);
        } else if (fare.paidHops() < hops
                && circuits.nowMillis >= fare.offerAtMillis
                && origin.bytesIn + origin.bytesOut >= fare.offerAtBytes) {
            fare.offerAtBytes = origin.bytesIn + origin.bytesOut + FREE_BYTES;
            if (canPay(fare)
                    && fare.payer.isSettled()
                    && links.mayOffer(fare.payer.port.link, new FareTerms(fare.order.fare(), hops))) {
                fare.offerAtMillis = circuits.nowMillis + cycleMillis;
                offer(fare, hops);
            }
        }
        links.counted(fare.payer.port.link);
    }

    private boolean canPay(OriginFare fare) {
        if (fare.order.isOrdinary()) {
            return links.stance().usualFare() > 0;
        }
        long reserve = (long) RESERVE_CELLS * fare.confirmed.length * Fares.units(fare.order.fare());
        return links.stance().isOn() && fare.budget.left > Math.min(reserve, fare.order.atMostUnits() / 2);
    }

    private void offer(OriginFare fare, int hops) {
        for (int hop = 0; hop < fare.confirmed.length; hop++) {
            fare.confirmationsLeft[hop] = Math.min(MOST_CONFIRMATIONS, fare.confirmationsLeft[hop] + CONFIRMATIONS);
        }
        links.offer(fare.payer, FareTerms.of(fare.order.fare(), hops));
        changed(fare);
    }

    private void changed(OriginFare fare) {
        links.precedence(fare.payer.port, fare.payer.terms.fare());
        fare.confirmByMillis = fare.unconfirmedHop() < 0
                ? Long.MAX_VALUE
                : Math.min(fare.confirmByMillis, circuits.nowMillis + CONFIRM_MILLIS);
    }

    /** The first hop has answered; false where it had not been asked. */
    boolean answered(Origin origin, FareTerms answer) {
        OriginFare fare = origin.fare;
        if (fare == null || !fare.payer.answered(answer)) {
            return false;
        }
        changed(fare);
        return true;
    }

    /** The first hop takes no more; false where it took nothing. */
    boolean stopped(Origin origin) {
        OriginFare fare = origin.fare;
        if (fare == null || !fare.payer.stopped()) {
            return false;
        }
        if (fare.paidHops() > 0) {
            offer(fare, 0);
        }
        return true;
    }

    /** A fare that the origin has not set would be a mark on the circuit, so it ends it. */
    void confirmed(Origin origin, int hop, RelayMessage.Fared fared) {
        OriginFare fare = origin.fare;
        FareTerms terms = fared.terms();
        if (fare == null
                || --fare.confirmationsLeft[hop] < 0
                || terms.shares() > fare.confirmed.length - hop
                || !terms.isNone() && terms.fare() != fare.order.fare()) {
            circuits.protocol(origin);
            return;
        }
        fare.confirmed[hop] = terms.shares();
        if (fared.nextRefused() && terms.shares() > 1 && terms.shares() == fare.paidHops() - hop) {
            offer(fare, hop + 1);
        } else {
            changed(fare);
        }
    }
}
