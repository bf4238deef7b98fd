package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** The frames of routing's layer with which peers spread the certificates of onion keys. Release 0.6.0 skips them. */
public sealed interface CertificateMessage {

    /** Returns the frame's message number. */
    int number();

    byte[] encode();

    /** Names the certificate that the sender holds of a node: {@code node id 32 | period u32}. The period is 0 if it holds none. */
    record Held(NodeId node, long period) {}

    /** Names certificates that the sender has just received. The answer to a greeting names the sender's own. */
    record Offer(List<Held> held) implements CertificateMessage {

        static final int NUMBER = 15;
        static final int MAX_NODES = 1_024;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return write(held);
        }
    }

    /** Asks for certificates that are newer than these. An empty request is the greeting, which asks whether the peer takes part. */
    record Request(List<Held> held) implements CertificateMessage {

        static final int NUMBER = 16;
        /** The answer then has 45 kB, and does not hold up a slow link for long. */
        static final int MAX_NODES = 8;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return write(held);
        }
    }

    /** Answers a request with the certificates that the sender has, which may be none. */
    record Answer(List<byte[]> certificates) implements CertificateMessage {

        static final int NUMBER = 17;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            ByteWriter out = new ByteWriter(certificates.size() * OnionKeyCertificate.BYTES);
            certificates.forEach(out::bytes);
            return out.toArray();
        }
    }

    /** Returns whether a frame with this number is one of these messages. */
    static boolean hasNumber(int number) {
        return number >= Offer.NUMBER && number <= Answer.NUMBER;
    }

    /** Checks the form alone. */
    static Decoded<CertificateMessage> decode(int number, byte[] payload) {
        ByteReader in = new ByteReader(payload);
        return switch (number) {
            case Offer.NUMBER -> {
                List<Held> held = read(in, Offer.MAX_NODES);
                yield in.finish(() -> new Offer(held));
            }
            case Request.NUMBER -> {
                List<Held> held = read(in, Request.MAX_NODES);
                yield in.finish(() -> new Request(held));
            }
            case Answer.NUMBER -> {
                List<byte[]> certificates = new ArrayList<>();
                while (!in.failed() && in.remaining() > 0 && certificates.size() < Request.MAX_NODES) {
                    certificates.add(in.bytes(OnionKeyCertificate.BYTES));
                }
                yield in.finish(() -> new Answer(certificates));
            }
            default -> Decoded.refused("unknown-message", "routing message " + number);
        };
    }

    private static List<Held> read(ByteReader in, int max) {
        List<Held> held = new ArrayList<>();
        while (!in.failed() && in.remaining() > 0 && held.size() < max) {
            held.add(new Held(new NodeId(in.bytes32()), in.u32()));
        }
        return held;
    }

    private static byte[] write(List<Held> held) {
        ByteWriter out = new ByteWriter();
        held.forEach(one -> out.bytes32(one.node().key()).u32(one.period()));
        return out.toArray();
    }
}
