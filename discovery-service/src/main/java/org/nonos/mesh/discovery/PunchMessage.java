package org.nonos.mesh.discovery;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** How a peer that two nodes both have a link with, the mediator, lets them dial each other at the same moment. */
public sealed interface PunchMessage extends ExchangeMessage {

    int SEEN_PORT = 5;
    int REQUEST = 6;
    int ASK = 7;
    int CONSENT = 8;
    int GO = 9;

    int MOST_WAIT_MILLIS = 1_000;

    /** To who has dialled: the port that its connection comes from, {@code u16}. */
    record SeenPort(int port) implements PunchMessage {
        @Override
        public int number() {
            return SEEN_PORT;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter(2).u16(port).toArray();
        }
    }

    /**
     * {@code nonce i64 | the other node 32}.
     *
     * @param number {@link #REQUEST} to the mediator, its {@link #ASK} to the other node, or that one's {@link #CONSENT}
     */
    record Step(int number, long nonce, NodeId other) implements PunchMessage {
        @Override
        public byte[] encode() {
            return new ByteWriter(40).i64(nonce).bytes32(other.key()).toArray();
        }
    }

    /** From the mediator to both: {@code nonce i64 | the other node 32 | wait u16 | where it sees that node, text}. */
    record Go(long nonce, NodeId other, int waitMillis, String endpoint) implements PunchMessage {
        @Override
        public int number() {
            return GO;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter()
                    .i64(nonce)
                    .bytes32(other.key())
                    .u16(waitMillis)
                    .text(endpoint)
                    .toArray();
        }
    }
}
