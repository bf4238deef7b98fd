package org.nonos.mesh.protocol.discovery;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** What a node offers, as bits of TLV 03 (four bytes). Bits 7 and 8 are its lowest fare. Bits that a reader does not know are kept and mean nothing. */
public enum Capability {
    RELAY(0, true),
    STORE(1, true),
    GOSSIP(2, true),
    VERIFY_CHAUM_PEDERSEN(3, true),
    /** It dials for the circuits of others. Every node sets this bit, and only release 0.6.0 reads it. */
    DIALS(4, false),
    /** It keeps records by place; no node does yet. */
    KEEPS_BY_PLACE(5, false),
    /** It answers handshakes that carry no date. Every node sets this bit, and only release 0.6.0 reads it. */
    UNDATED_HANDSHAKES(6, false),
    /** It keeps heads of zones. Set together with {@link #STORE}. */
    ZONE_DIRECTORY(9, false),
    /** It mirrors the zones of strangers. */
    OPEN_MIRROR(10, false),
    /** It is there for one read: peers tell nobody of it, and forget it with its link. */
    GUEST(11, false);

    private final int bit;
    private final boolean offer;

    Capability(int bit, boolean offer) {
        this.bit = bit;
        this.offer = offer;
    }

    /** Whether the operator lists it among the capabilities; the node sets the others itself. */
    public boolean isOffer() {
        return offer;
    }

    /** As in configuration: lower case with hyphens. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean in(long bits) {
        return (bits >> bit & 1) == 1;
    }

    public static long bits(Set<Capability> capabilities) {
        long bits = 0;
        for (Capability capability : capabilities) {
            bits |= 1L << capability.bit;
        }
        return bits;
    }

    /** All that an operator can offer. */
    public static Set<Capability> all() {
        Set<Capability> offers = EnumSet.allOf(Capability.class);
        offers.removeIf(capability -> !capability.offer);
        return offers;
    }
}
