package org.nonos.mesh.protocol.fee;

/** The public fares. One unit is one cell carried by one node at fare 1; fare 0 is free. */
public final class Fares {

    public static final int HIGHEST = 3;

    /** That carry 10⁹ bytes of a stream. */
    public static final long CELLS_IN_GIGABYTE = 246_367;

    /** From so many on, units are reported by the gateway and covered by a cheque at once. */
    public static final long CHEQUE_UNITS = 4_096;

    /** The lowest fare stands in these two bits of a node's capabilities, which earlier releases pass on unread. */
    private static final int CAPABILITY_SHIFT = 7;

    private Fares() {}

    /** For one cell and one node: 0, 1, 4 or 16. */
    public static int units(int fare) {
        return checked(fare) == 0 ? 0 : 1 << 2 * (fare - 1);
    }

    /** Whether a node with that lowest fare gives precedence at this one; a lowest fare of 0 takes none. */
    public static boolean takes(int lowestFare, int fare) {
        return lowestFare > 0 && lowestFare <= fare;
    }

    /** What a record with these capabilities asks. */
    public static int lowestIn(long capabilities) {
        return (int) (capabilities >> CAPABILITY_SHIFT) & HIGHEST;
    }

    /** The inverse of {@link #lowestIn}. */
    public static long capabilityBits(int lowestFare) {
        return (long) checked(lowestFare) << CAPABILITY_SHIFT;
    }

    /** @throws IllegalArgumentException for a number that is no fare */
    public static int checked(int fare) {
        if (fare < 0 || fare > HIGHEST) {
            throw new IllegalArgumentException("a fare is 0 to " + HIGHEST + ", not " + fare);
        }
        return fare;
    }
}
