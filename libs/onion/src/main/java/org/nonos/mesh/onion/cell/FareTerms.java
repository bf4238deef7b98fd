package org.nonos.mesh.onion.cell;

import org.nonos.mesh.protocol.fee.Fares;

/**
 * What one node owes the next for each cell of a circuit: a share for that node, and one for each paid hop behind it.
 *
 * @param fare 1 to 3; 0 only in {@link #NONE}
 * @param shares 1 to {@link #MAX_SHARES}; likewise
 */
public record FareTerms(int fare, int shares) {

    /** The hops of the longest path. */
    public static final int MAX_SHARES = 5;

    public static final FareTerms NONE = new FareTerms(0, 0);

    public FareTerms {
        if (!exist(fare, shares)) {
            throw new IllegalArgumentException("fare " + fare + " with " + shares + " shares");
        }
    }

    static boolean exist(int fare, int shares) {
        return fare >= 0
                && fare <= Fares.HIGHEST
                && shares >= 0
                && shares <= MAX_SHARES
                && (fare == 0) == (shares == 0);
    }

    /** {@link #NONE} where there is no share. */
    public static FareTerms of(int fare, int shares) {
        return shares <= 0 ? NONE : new FareTerms(fare, shares);
    }

    public boolean isNone() {
        return shares == 0;
    }

    /** For one cell. */
    public int units() {
        return shares * Fares.units(fare);
    }

    /** What is left for the next hop once one share is kept. */
    public FareTerms onward() {
        return of(fare, shares - 1);
    }
}
