package org.nonos.mesh.trust.fee;

import java.util.Optional;
import org.nonos.mesh.protocol.fee.Fares;

/**
 * What the operator has decided about fees.
 *
 * @param spends whether ordinary circuits pay from what the node has earned
 * @param lowestFare from which it gives precedence, 1 to 3; 0: it finds that by itself
 * @param clears whether it takes part in rings; off only to measure what they are worth
 * @param settlement empty where no money is taken or paid
 */
public record FeeSettings(
        boolean enabled, boolean spends, int lowestFare, boolean clears, Optional<Settlement> settlement) {

    public static final FeeSettings DEFAULT = new FeeSettings(true, true, 0, true, Optional.empty());
    public static final FeeSettings OFF = new FeeSettings(false, false, 0, false, Optional.empty());

    public FeeSettings {
        if (lowestFare < 0 || lowestFare > Fares.HIGHEST) {
            throw new IllegalArgumentException(
                    "mesh.trust.fees.lowest-fare must be 1 to 3, or 0 to let the node find it");
        }
    }

    /**
     * @param price what this node asks, and the most that it pays
     * @param hasWallet whether a program makes, pays and checks bills
     * @param note the request of a bill where there is none
     * @param coinsADay that the wallet pays without being told
     * @param waitMillis a bill goes out at a random time within this
     */
    public record Settlement(Price price, boolean hasWallet, String note, long coinsADay, long waitMillis) {}
}
