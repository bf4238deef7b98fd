package org.nonos.mesh.proof;

import java.util.Locale;
import java.util.Optional;

/** What the prover says it did with the capsule. The number travels and is part of every digest: never reuse one. */
public enum ReceiptKind {
    EXECUTED(1),
    PUBLISHED(2),
    RELAYED(3),
    SEEDED(4),
    /** The publisher attaches a proof of her own. Only {@code ProvedReceipt} verifies this kind. */
    PROVED(5),
    /** The node's host has run the capsule outside the node's sandbox. The anchor field names the evidence. */
    HOST_RUN(6);

    private final int wireNumber;

    ReceiptKind(int wireNumber) {
        this.wireNumber = wireNumber;
    }

    public int wireNumber() {
        return wireNumber;
    }

    /** Returns the kind's name for people and programs, such as {@code host-run}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<ReceiptKind> ofWireNumber(int wireNumber) {
        for (ReceiptKind kind : values()) {
            if (kind.wireNumber == wireNumber) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
