package org.nonos.mesh.state.api;

import java.util.Optional;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * How a capsule is to be fetched.
 *
 * @param legs over how many circuits, 1 to {@value #MAX_LEGS}; 0: as many as the capsule's coding is made for
 * @param fare what its circuits are to pay; not stored
 * @param direct whether the legs skip the relays where they can, which only a listed fetch may ask for
 * @param base the version that the asking follow runs; an unlisted fetch applies patches to no other copy
 */
public record FetchOptions(int legs, Profile profile, FareOrder fare, boolean direct, Optional<Bytes32> base) {

    public static final int MAX_LEGS = 4;

    /** What a fetch is when nobody says otherwise. */
    public static final FetchOptions DEFAULT = new FetchOptions(0, Profile.FRUGAL);

    /** When parities are asked for. */
    public enum Profile {
        /** Only where a chunk is late or lost. */
        FRUGAL,
        /** With the chunks, so that no late leg is waited for; costs as much more traffic as there are parities. */
        FAST
    }

    public FetchOptions {
        if (legs < 0 || legs > MAX_LEGS) {
            throw new IllegalArgumentException("a fetch goes over 1 to " + MAX_LEGS + " legs, not " + legs);
        }
    }

    /** Fetches through relays. */
    public FetchOptions(int legs, Profile profile, FareOrder fare) {
        this(legs, profile, fare, false, Optional.empty());
    }

    /** At the usual fare. */
    public FetchOptions(int legs, Profile profile) {
        this(legs, profile, FareOrder.USUAL);
    }

    public FetchOptions paying(FareOrder other) {
        return new FetchOptions(legs, profile, other, direct, base);
    }

    public FetchOptions over(int number) {
        return new FetchOptions(number, profile, fare, direct, base);
    }

    public FetchOptions withDirect(boolean chosen) {
        return new FetchOptions(legs, profile, fare, chosen, base);
    }

    public FetchOptions withBase(Optional<Bytes32> running) {
        return new FetchOptions(legs, profile, fare, direct, running);
    }
}
