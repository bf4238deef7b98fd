package org.nonos.mesh.gateway.multiplex;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.SealedRecords;

/**
 * The text of one sealed record: {@code acknowledged u16 | (kind u8 | channel u32 | length u16 | body) each}.
 *
 * @param acknowledged records with frames that the sender has received since its previous record
 */
public record MultiplexRecord(int acknowledged, List<Frame> frames) {

    static final int HEAD_BYTES = 2;
    static final int FRAME_HEAD_BYTES = 7;
    static final int MAX_FRAMES = 32;

    /** On the wire by ordinal. */
    public enum Kind {
        /** The body is the port. */
        OPEN,
        ACCEPT,
        DATA,
        END,
        RESET;

        private static final List<Kind> ALL = List.of(values());

        boolean allows(int bodyBytes) {
            return switch (this) {
                case OPEN -> bodyBytes == Short.BYTES;
                case DATA -> bodyBytes > 0;
                case ACCEPT, END, RESET -> bodyBytes == 0;
            };
        }
    }

    public record Frame(Kind kind, long channel, byte[] body) {

        /** Of OPEN. */
        int port() {
            return new ByteReader(body).u16();
        }
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(SealedRecords.MAX_TEXT_BYTES).u16(acknowledged);
        frames.forEach(frame -> out.u8(Kind.ALL.indexOf(frame.kind()))
                .u32(frame.channel())
                .u16(frame.body().length)
                .bytes(frame.body()));
        return out.toArray();
    }

    public static Decoded<MultiplexRecord> decode(byte[] text) {
        ByteReader in = new ByteReader(text);
        int acknowledged = in.u16();
        List<Frame> frames = new ArrayList<>();
        while (!in.failed() && in.remaining() > 0) {
            int kind = in.u8();
            long channel = in.u32();
            int length = in.u16();
            if (frames.size() == MAX_FRAMES
                    || kind >= Kind.ALL.size()
                    || !Kind.ALL.get(kind).allows(length)
                    || length > in.remaining()) {
                return Decoded.refused("multiplex-frame", "too many frames, an unknown kind or a wrong length");
            }
            frames.add(new Frame(Kind.ALL.get(kind), channel, in.bytes(length)));
        }
        return in.finish(() -> new MultiplexRecord(acknowledged, frames));
    }
}
