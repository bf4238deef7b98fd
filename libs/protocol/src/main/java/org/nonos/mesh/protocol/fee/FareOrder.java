package org.nonos.mesh.protocol.fee;

/**
 * What a circuit is to pay.
 *
 * @param fare 0 to 3, or {@link #USUAL_FARE}
 * @param atMostUnits of all circuits of one budget together
 * @param budget names the circuits that share the limit; 0 for ordinary ones, which pay from what the node has earned
 */
public record FareOrder(int fare, long atMostUnits, long budget) {

    /** Stands for whatever ordinary circuits pay at the time. */
    public static final int USUAL_FARE = -1;

    public static final long NO_LIMIT = Long.MAX_VALUE;
    public static final FareOrder USUAL = new FareOrder(USUAL_FARE, NO_LIMIT, 0);
    public static final FareOrder FREE = new FareOrder(0, NO_LIMIT, 0);

    public FareOrder {
        if (fare < USUAL_FARE || fare > Fares.HIGHEST || atMostUnits < 0) {
            throw new IllegalArgumentException("fare " + fare + ", at most " + atMostUnits + " units");
        }
    }

    /** Whether the operator has asked for nothing special. */
    public boolean isOrdinary() {
        return budget == 0;
    }

    /** The same limit at another fare. */
    public FareOrder at(int other) {
        return new FareOrder(other, atMostUnits, budget);
    }

    /** With a budget of that name, unless it is {@link #USUAL}. */
    public FareOrder sharedBy(long name) {
        return equals(USUAL) ? this : new FareOrder(fare, atMostUnits, name | 1);
    }
}
