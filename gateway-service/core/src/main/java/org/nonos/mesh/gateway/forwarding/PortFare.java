package org.nonos.mesh.gateway.forwarding;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.FareTerms;
import org.nonos.mesh.onion.circuit.CongestionLimits;
import org.nonos.mesh.protocol.bound.TokenBucket;

/**
 * The price of a circuit's cells on one link, at one of its ends. Each FARE cell sets the price of the cells that its sender
 * sends behind it, so both ends count the same without signing any. Counting allocates nothing.
 */
abstract sealed class PortFare {

    /** That may be under way when one end lowers the price: a whole window. More are counted at the lower one. */
    private static final int CROSSING_CELLS = CongestionLimits.DEFAULT.mostCells();

    final CircuitPort port;

    /** What was last offered, at the payer; what was last agreed, at the payee. */
    FareTerms terms = FareTerms.NONE;

    int unitsOut;
    private int unitsIn;
    private int laterUnitsIn;
    private int crossingCells;

    private PortFare(CircuitPort port) {
        this.port = port;
    }

    /** A relay cell is given to the link. */
    abstract void sent();

    /** One has come over it. */
    final void heard() {
        if (crossingCells > 0 && --crossingCells == 0) {
            unitsIn = laterUnitsIn;
        }
        count(unitsIn);
    }

    abstract void count(long units);

    final void priceIn(int units) {
        unitsIn = units;
        crossingCells = 0;
    }

    /** The other end has yet to hear of it. */
    final void priceInSoon(int units) {
        laterUnitsIn = units;
        if (units >= unitsIn) {
            crossingCells = 0;
        } else if (crossingCells == 0) {
            crossingCells = CROSSING_CELLS;
        }
    }

    /** The end nearer to the origin. */
    static final class Payer extends PortFare {

        /** Of a circuit that begins here. */
        private final @Nullable OriginFare own;

        private final ArrayDeque<FareTerms> unanswered = new ArrayDeque<>(2);

        /** Of cells sent behind an offer, which count if it is taken. */
        private long provisional;

        private boolean agreed;

        Payer(CircuitPort port, @Nullable OriginFare own) {
            super(port);
            this.own = own;
        }

        void offered(FareTerms offer) {
            terms = offer;
            unitsOut = offer.units();
            unanswered.add(offer);
            priceInSoon(offer.units());
        }

        /** False for an answer to no offer. */
        boolean answered(FareTerms answer) {
            FareTerms offer = unanswered.poll();
            if (offer == null || !answer.isNone() && !answer.equals(offer)) {
                return false;
            }
            agreed = !answer.isNone();
            count(answer.equals(offer) ? provisional : 0);
            provisional = 0;
            priceIn(answer.units());
            if (isSettled()) {
                terms = answer;
                unitsOut = answer.units();
            } else {
                priceInSoon(terms.units());
            }
            return true;
        }

        /** False where nothing was agreed that could be stopped. */
        boolean stopped() {
            boolean was = agreed;
            agreed = false;
            priceIn(0);
            return was;
        }

        /** Whether all offers have been answered. */
        boolean isSettled() {
            return unanswered.isEmpty();
        }

        int unanswered() {
            return unanswered.size();
        }

        @Override
        void sent() {
            if (isSettled()) {
                count(unitsOut);
            } else {
                provisional += unitsOut;
            }
        }

        @Override
        void count(long units) {
            port.link.meter.owe(own == null ? units : own.spend(units), own != null);
        }
    }

    /** The end nearer to the destination. */
    static final class Payee extends PortFare {

        final TokenBucket offers;
        private final Circuit.Relayed circuit;
        private final PlaneCounts counts;

        /** What the origin has last been told. */
        FareTerms told = FareTerms.NONE;

        Payee(Circuit.Relayed circuit, TokenBucket offers, PlaneCounts counts) {
            super(circuit.streamPort());
            this.circuit = circuit;
            this.offers = offers;
            this.counts = counts;
        }

        void agree(FareTerms agreed) {
            terms = agreed;
            unitsOut = agreed.units();
            priceIn(agreed.units());
        }

        void stop() {
            terms = FareTerms.NONE;
            unitsOut = 0;
            priceInSoon(0);
        }

        @Override
        void sent() {
            count(unitsOut);
        }

        @Override
        void count(long units) {
            port.link.meter.earn(units, circuit.next == null);
            counts.earnedUnits += units;
        }
    }
}
