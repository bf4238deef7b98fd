package org.nonos.mesh.gateway.admission;

import org.nonos.mesh.protocol.bound.TokenBucket;

/**
 * The connections that an overlay or a bridge brings. They all come from this machine, so they are counted apart from direct ones,
 * and never by address. One thread at a time.
 */
public final class CarrierBudget {

    public static final int MAX_LINKS = 64;
    public static final int CONNECT_MILLIS = 45_000;
    public static final int HANDSHAKE_MILLIS = 30_000;
    public static final int SILENCE_MILLIS = 60_000;

    private static final int HANDSHAKES_PER_SECOND = 5;

    /** For this node's own dials. */
    private static final int RESERVED = 8;

    private final TokenBucket handshakes;
    private int connections;

    public CarrierBudget(long nowMillis) {
        this.handshakes = new TokenBucket(HANDSHAKES_PER_SECOND, 2.0 * HANDSHAKES_PER_SECOND, nowMillis);
    }

    /** Empty when admitted, and then {@link #release} must follow; otherwise the reason. */
    public String admit(boolean inbound, long nowMillis) {
        if (connections >= (inbound ? MAX_LINKS - RESERVED : MAX_LINKS)) {
            return "too-many-links";
        }
        if (inbound && !handshakes.take(nowMillis)) {
            return "handshake-rate";
        }
        connections++;
        return "";
    }

    public void release() {
        connections--;
    }
}
