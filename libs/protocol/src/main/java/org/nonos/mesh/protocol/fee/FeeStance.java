package org.nonos.mesh.protocol.fee;

/**
 * How a node takes part in the market now, as its trust layer has decided.
 *
 * @param lowestFare from which it gives precedence, 1 to 3; 0: it neither takes nor pays fares
 * @param usualFare what its ordinary circuits pay
 */
public record FeeStance(int lowestFare, int usualFare) {

    public static final FeeStance OFF = new FeeStance(0, 0);

    public FeeStance {
        Fares.checked(lowestFare);
        Fares.checked(usualFare);
    }

    public boolean isOn() {
        return lowestFare > 0;
    }
}
