package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;

/**
 * Cuts the stream into frames. A length is judged before its frame is read, and buffers grow only as bytes arrive, so a
 * peer cannot make this node reserve more than one cell that it has not sent. A cell comes out as its bare bytes.
 */
public final class FrameDecoder extends ByteToMessageDecoder {

    static final int LENGTH_BYTES = 4;

    private final CellArena arena;
    private int maxPayloadBytes;

    /** The cell that is arriving. Left in the stream, its beginning would have each read copied behind it. */
    private byte @Nullable [] cell;

    private int cellFilled;

    /**
     * @param firstMaxPayloadBytes bound of the first frame, which must be a HELLO
     * @param arena gives the buffers of cells
     */
    public FrameDecoder(int firstMaxPayloadBytes, CellArena arena) {
        this.arena = arena;
        this.maxPayloadBytes = firstMaxPayloadBytes;
        setCumulator(MERGE_CUMULATOR);
    }

    void allowFullFrames() {
        maxPayloadBytes = Frame.MAX_PAYLOAD_BYTES;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (cell != null) {
            fill(cell, in, out);
            return;
        }
        if (in.readableBytes() < LENGTH_BYTES) {
            return;
        }
        long length = in.getUnsignedInt(in.readerIndex());
        if (length < Frame.HEAD_BYTES || length > Frame.HEAD_BYTES + (long) maxPayloadBytes) {
            throw new RefusedFrame(length < Frame.HEAD_BYTES ? "frame-too-short" : "frame-too-long");
        }
        if (in.readableBytes() < LENGTH_BYTES + Frame.HEAD_BYTES) {
            return;
        }
        int payloadBytes = (int) length - Frame.HEAD_BYTES;
        if (in.getUnsignedByte(in.readerIndex() + LENGTH_BYTES) == Layer.CELL_WIRE_NUMBER) {
            if (payloadBytes != Cell.CELL_BYTES) {
                throw new RefusedFrame("cell-length");
            }
            fill(arena.take(), in.skipBytes(LENGTH_BYTES + Frame.HEAD_BYTES), out);
            return;
        }
        if (in.readableBytes() < LENGTH_BYTES + length) {
            return;
        }
        in.skipBytes(LENGTH_BYTES);
        int layer = in.readUnsignedByte();
        int message = in.readUnsignedByte();

        byte[] payload = new byte[payloadBytes];
        in.readBytes(payload);
        out.add(new Frame(layer, message, payload));
    }

    private void fill(byte[] arriving, ByteBuf in, List<Object> out) {
        int part = Math.min(in.readableBytes(), arriving.length - cellFilled);
        in.readBytes(arriving, cellFilled, part);
        cellFilled += part;
        cell = arriving;
        if (cellFilled == arriving.length) {
            out.add(arriving);
            cell = null;
            cellFilled = 0;
        }
    }

    /** The peer broke the framing; the link cannot go on. */
    public static final class RefusedFrame extends DecoderException {
        private static final long serialVersionUID = 1L;
        private final String code;

        RefusedFrame(String code) {
            super(code);
            this.code = code;
        }

        public String code() {
            return code;
        }

        /** A peer may cause these at will: no stack is walked for them. */
        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
