package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.topology.Roll;

/** What linked peers say to each other of the roll and of link-states: frames of routing's layer. */
public sealed interface RollMessage {

    /** The frame's message number. */
    int number();

    byte[] encode();

    /** Asks for slices from this one on: {@code first u8 | digest u63}. Who has the same digest tells no entries. */
    record Ask(int first, long digest) implements RollMessage {
        static final int NUMBER = 1;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter(9).u8(first).u63(digest).toArray();
        }
    }

    /** {@link Roll#digest} of the sender: {@code digest u63}. */
    record Digest(long digest) implements RollMessage {
        static final int NUMBER = 3;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter(8).u63(digest).toArray();
        }
    }

    /**
     * So many slices whole, in order, slice 0 after the last: {@code first u8 | slices u16 | lines (length u8 | line)*}.
     *
     * @param slices 1 to {@value Roll#SLICES}
     * @param lines of them, at most {@value #MOST_LINES}
     */
    record Slices(int first, int slices, List<byte[]> lines) implements RollMessage {
        static final int NUMBER = 2;
        /** Verified in a hundredth of a second or two. */
        static final int MOST_LINES = 128;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            ByteWriter out = new ByteWriter(3 + lines.size() * (1 + DoorList.MAX_BYTES))
                    .u8(first)
                    .u16(slices);
            lines.forEach(line -> out.u8(line.length).bytes(line));
            return out.toArray();
        }
    }

    /**
     * What the sender holds, before it asks: {@code digest u32} for each slice. Slices with the same digest are then told as empty
     * ones.
     */
    record SliceDigests(List<Integer> digests) implements RollMessage {

        static final int NUMBER = 6;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            ByteWriter out = new ByteWriter(Integer.BYTES * digests.size());
            digests.forEach(digest -> out.u32(Integer.toUnsignedLong(digest)));
            return out.toArray();
        }
    }

    /** Asks the peer for its own record; no payload. */
    record AskRecord() implements RollMessage {
        static final int NUMBER = 4;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new byte[0];
        }
    }

    /** The answer: the signed record, no longer than one cell can carry. */
    record OwnRecord(byte[] record) implements RollMessage {
        static final int NUMBER = 5;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return record.clone();
        }
    }

    /** Asks for all lines that the peer has found proven; no payload. */
    record AskProven() implements RollMessage {

        static final int NUMBER = 7;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new byte[0];
        }
    }

    /** Lines whose addresses the sender has found proven, or its own: {@code (length u8 | line)*}, at most 128. */
    record Proven(List<byte[]> lines) implements RollMessage {

        static final int NUMBER = 8;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            ByteWriter out = new ByteWriter();
            lines.forEach(line -> out.u8(line.length).bytes(line));
            return out.toArray();
        }
    }

    /** Asks the peer to check this port of the host that the link comes from: {@code port u16}. */
    record AskDialBack(int port) implements RollMessage {

        static final int NUMBER = 9;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter(2).u16(port).toArray();
        }
    }

    /** The answer, if the check has passed: the endpoint. */
    record DialledBack(Endpoint endpoint) implements RollMessage {

        static final int NUMBER = 10;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return endpoint.encode();
        }
    }

    /** Asks a witness which addresses have passed its checks: {@code salt u63}. */
    record AskSummary(long salt) implements RollMessage {

        static final int NUMBER = 11;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter(8).u63(salt).toArray();
        }
    }

    /** The answer: {@code fingerprint u63} for each. */
    record Summary(List<Long> fingerprints) implements RollMessage {

        static final int NUMBER = 12;
        static final int MAX_FINGERPRINTS = 8_000;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            ByteWriter out = new ByteWriter(Long.BYTES * fingerprints.size());
            fingerprints.forEach(out::u63);
            return out.toArray();
        }
    }

    /** Asks for the link-states that the peer holds; no payload. */
    record AskLinkStates() implements RollMessage {
        static final int NUMBER = 13;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            return new byte[0];
        }
    }

    /** A part of the answer: {@code (length u16 | link-state)*}, at most {@value #MAX_STATES}. */
    record LinkStates(List<byte[]> states) implements RollMessage {
        static final int NUMBER = 14;

        /** So many of the longest link-states fit into a frame. */
        static final int MAX_STATES = 32;

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public byte[] encode() {
            ByteWriter out = new ByteWriter();
            states.forEach(state -> out.u16(state.length).bytes(state));
            return out.toArray();
        }
    }

    /** Refuses "unknown-message" for numbers that a later version may use. */
    static Decoded<RollMessage> decode(int number, byte[] payload) {
        ByteReader in = new ByteReader(payload);
        return switch (number) {
            case Ask.NUMBER -> {
                int first = in.u8();
                long digest = in.u63();
                yield in.finish(() -> new Ask(first, digest));
            }
            case Digest.NUMBER -> {
                long digest = in.u63();
                yield in.finish(() -> new Digest(digest));
            }
            case Slices.NUMBER -> slices(in);
            case SliceDigests.NUMBER -> {
                List<Integer> digests =
                        Stream.generate(() -> (int) in.u32()).limit(Roll.SLICES).toList();
                yield in.finish(() -> new SliceDigests(digests));
            }
            case AskRecord.NUMBER -> in.finish(AskRecord::new);
            case OwnRecord.NUMBER -> {
                byte[] record = in.bytes(Math.min(in.remaining(), RelayMessage.MAX_DATA_BYTES));
                yield in.finish(() -> new OwnRecord(record));
            }
            case AskProven.NUMBER -> in.finish(AskProven::new);
            case Proven.NUMBER -> {
                List<byte[]> lines = lines(in);
                yield in.finish(() -> new Proven(lines));
            }
            case AskDialBack.NUMBER -> {
                int port = in.u16();
                yield port == 0 ? Decoded.refused("bad-endpoint", "port 0") : in.finish(() -> new AskDialBack(port));
            }
            case DialledBack.NUMBER -> Endpoint.decode(payload).then(endpoint -> Decoded.ok(new DialledBack(endpoint)));
            case AskSummary.NUMBER -> {
                long salt = in.u63();
                yield in.finish(() -> new AskSummary(salt));
            }
            case Summary.NUMBER -> {
                List<Long> fingerprints = Stream.generate(in::u63)
                        .limit(Math.min(payload.length / Long.BYTES, Summary.MAX_FINGERPRINTS))
                        .toList();
                yield in.finish(() -> new Summary(fingerprints));
            }
            case AskLinkStates.NUMBER -> in.finish(AskLinkStates::new);
            case LinkStates.NUMBER -> {
                List<byte[]> states = new ArrayList<>();
                while (!in.failed() && in.remaining() > 0 && states.size() < LinkStates.MAX_STATES) {
                    states.add(in.bytes(in.u16()));
                }
                yield in.finish(() -> new LinkStates(states));
            }
            default -> Decoded.refused("unknown-message", "routing message " + number);
        };
    }

    private static Decoded<RollMessage> slices(ByteReader in) {
        int first = in.u8();
        int slices = in.u16();
        if (slices < 1 || slices > Roll.SLICES) {
            in.fail("roll-slices", slices + " slices, of " + Roll.SLICES);
        }
        List<byte[]> lines = lines(in);
        return in.finish(() -> new Slices(first, slices, lines));
    }

    private static List<byte[]> lines(ByteReader in) {
        List<byte[]> lines = new ArrayList<>();
        while (!in.failed() && in.remaining() > 0) {
            if (lines.size() == Slices.MOST_LINES) {
                in.fail("too-many-lines", "more than " + Slices.MOST_LINES);
                break;
            }
            lines.add(in.bytes(in.u8()));
        }
        return lines;
    }
}
