package org.nonos.mesh.admin.capsule;

import org.jspecify.annotations.Nullable;

/**
 * How to fetch a capsule.
 *
 * @param legs 1 to 4 parallel circuits; 0: as many as the capsule's coding is made for
 * @param profile frugal (parities only for late chunks) or fast
 * @param unlisted whether the copy is offered to nobody
 * @param fare priority class, 0 to 3; null: that of ordinary circuits
 * @param atMost units to spend before the fetch continues as free traffic; null: no limit
 * @param direct whether to skip the relays, which shows this node's id and address to each source; an unlisted fetch is then refused
 */
public record FetchOptions(
        int legs,
        String profile,
        boolean unlisted,
        @Nullable Integer fare,
        @Nullable Long atMost,
        boolean direct) {

    /** The node's defaults. */
    public static final FetchOptions DEFAULT = new FetchOptions(0, "frugal", false, null, null);

    /** The defaults, for a copy that is offered to nobody. */
    public static final FetchOptions UNLISTED = new FetchOptions(0, "frugal", true, null, null);

    /** Fetches through relays. */
    public FetchOptions(int legs, String profile, boolean unlisted, @Nullable Integer fare, @Nullable Long atMost) {
        this(legs, profile, unlisted, fare, atMost, false);
    }

    /** Returns these options with another choice of {@link #direct}. */
    public FetchOptions withDirect(boolean chosen) {
        return new FetchOptions(legs, profile, unlisted, fare, atMost, chosen);
    }
}
