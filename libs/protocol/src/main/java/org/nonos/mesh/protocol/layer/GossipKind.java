package org.nonos.mesh.protocol.layer;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * What gossip carries: the number on the wire, the lane (0 goes out first), how it is spread, and the layer that gets it. Its
 * verifier needs the proof library, and so stands in {@code ItemRules} of the gossip layer, which does not compile without it.
 */
public enum GossipKind {
    RECEIPT(1, 0, Spreading.URGENT, Layer.STATE),
    MANIFEST(2, 1, Spreading.URGENT, Layer.STATE),
    EVIDENCE(3, 2, Spreading.DEFERRABLE, Layer.TRUST),
    OPERATOR_EVENT(4, 2, Spreading.URGENT, Layer.GATEWAY),
    LINK_STATE(5, 3, Spreading.DEFERRABLE, Layer.ROUTING),
    HOLDER(6, 3, Spreading.URGENT, Layer.STATE),
    RING(7, 1, Spreading.URGENT, Layer.TRUST),
    SLASHING(8, 0, Spreading.URGENT, Layer.TRUST),
    ROLL_LINE(9, 3, Spreading.ANNOUNCED, Layer.ROUTING),
    /** Gossip moves the proofs of trusted publishers to the lane of receipts. */
    ATTACHED_PROOF(10, 3, Spreading.URGENT, Layer.STATE);

    /** How items of a kind are passed on. */
    public enum Spreading {
        /** At once: somebody waits for it. */
        URGENT,
        /** At once by a node with few links; one with many collects them and announces them together. */
        DEFERRABLE,
        /** As {@link #DEFERRABLE}, but never sent unless a peer asks. */
        ANNOUNCED
    }

    private final int wireNumber;
    private final int lane;
    private final Spreading spreading;
    private final Layer recipient;

    GossipKind(int wireNumber, int lane, Spreading spreading, Layer recipient) {
        this.wireNumber = wireNumber;
        this.lane = lane;
        this.spreading = spreading;
        this.recipient = recipient;
    }

    /** The kinds that a layer gets. */
    public static Set<GossipKind> deliveredTo(Layer layer) {
        Set<GossipKind> kinds = EnumSet.allOf(GossipKind.class);
        kinds.removeIf(kind -> kind.recipient != layer);
        return kinds;
    }

    public Spreading spreading() {
        return spreading;
    }

    public int wireNumber() {
        return wireNumber;
    }

    public int lane() {
        return lane;
    }

    public static Optional<GossipKind> ofWireNumber(int wireNumber) {
        for (GossipKind kind : values()) {
            if (kind.wireNumber == wireNumber) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
