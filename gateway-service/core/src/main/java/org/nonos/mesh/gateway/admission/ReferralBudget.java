package org.nonos.mesh.gateway.admission;

import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.protocol.bound.TokenBuckets;

/**
 * Lets a node without room for a link still greet a newcomer, whose invitation or ticket may name nobody else. Such a link carries
 * no cells and ends at once; by then discovery has told the newcomer of others. One thread at a time.
 */
public final class ReferralBudget {
    /** How long such a link lasts. */
    public static final long LINK_MILLIS = 2_000;

    private static final int LINKS_PER_REFERRAL = 16;
    private static final double PER_SOURCE_AND_SECOND = 1.0 / 60;
    private static final int MAX_SOURCES = 4_096;

    private final TokenBuckets<String> bySubnet = new TokenBuckets<>(PER_SOURCE_AND_SECOND, 2, MAX_SOURCES);
    private int free;

    public ReferralBudget(GatewayLimits limits) {
        this.free = limits.maxLinks() / LINKS_PER_REFERRAL;
    }

    /** After true, {@link #release} must follow. */
    public boolean admit(byte[] address, long nowMillis) {
        boolean admitted = free > 0 && bySubnet.take(ConnectionTable.subnet(address), nowMillis);
        free -= admitted ? 1 : 0;
        return admitted;
    }

    public void release() {
        free++;
    }
}
