package org.nonos.mesh.protocol.link;

import java.util.Arrays;

/** Says why the sender of a GOODBYE closes the connection. The payload is one byte, and further bytes are skipped. */
public enum Goodbye {
    /** The sender gives no reason, or one that this release does not know. */
    OTHER(0),
    STOPPING(1),
    /** The sender has banned the receiver. */
    BANNED(2),
    /** The sender stops, and is not meant to come back. */
    RETIRING(3);

    private final int wireNumber;

    Goodbye(int wireNumber) {
        this.wireNumber = wireNumber;
    }

    /** Returns what the peer is told of this node's reason. */
    public static Goodbye of(LinkEnd reason) {
        return switch (reason) {
            case SHUTTING_DOWN -> STOPPING;
            case BANNED -> BANNED;
            default -> OTHER;
        };
    }

    public static Goodbye in(byte[] payload) {
        return Arrays.stream(values())
                .filter(it -> payload.length > 0 && payload[0] == it.wireNumber)
                .findFirst()
                .orElse(OTHER);
    }

    public byte[] encode() {
        return new byte[] {(byte) wireNumber};
    }
}
