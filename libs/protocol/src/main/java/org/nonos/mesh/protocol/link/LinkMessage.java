package org.nonos.mesh.protocol.link;

import java.util.Optional;

/** The gateway layer's own frames. Numbers that are not here are skipped. */
public enum LinkMessage {
    HELLO(1),
    PING(2),
    PONG(3),
    GOODBYE(4),
    CLOCK_ASK(5),
    CLOCK(6),
    /** The sender takes {@link #SHORT_CELL}, and bears long silence. An optional byte of flags says whether it is metered. */
    RESTS(7),
    SHORT_CELL(8),
    /** An {@link IdentityProof}. */
    IDENTITY(9),
    /** Reconciles operator events. */
    EVENTS(10),
    /** Asks for a burst of {@link #PROBE}, to measure how fast the receiver can send. */
    PROBE_ASK(11),
    PROBE(12),
    PROBE_RESULT(13),
    /** Proves the sender's realm keys. In a closed mesh it comes before HELLO, and again when the keys change. */
    KEY_PROOF(14),
    /** Tells which members of a closed mesh accept which keys. */
    ROSTER(15),
    /** Carries an {@link About}. */
    ABOUT(16),
    /** Has the hash of an invitation of the receiver that the sender has accepted. */
    INVITED(17);

    private final int wireNumber;

    LinkMessage(int wireNumber) {
        this.wireNumber = wireNumber;
    }

    public int wireNumber() {
        return wireNumber;
    }

    public static Optional<LinkMessage> ofWireNumber(int wireNumber) {
        for (LinkMessage message : values()) {
            if (message.wireNumber == wireNumber) {
                return Optional.of(message);
            }
        }
        return Optional.empty();
    }
}
