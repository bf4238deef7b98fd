package org.nonos.mesh.state.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Cuts a byte stream into messages: {@code length u32}, then that many bytes, at most {@link StreamCodec#MAX_BYTES}.
 * Holds at most one unfinished message. After a refusal the stream is lost.
 */
public final class MessageFraming {

    private static final int LENGTH_BYTES = 4;

    private final byte[] length = new byte[LENGTH_BYTES];
    private int lengthFilled;
    private byte[] message = new byte[0];
    private int messageFilled;
    private boolean refused;
    private final int maxBytes;

    public MessageFraming() {
        this(StreamCodec.MAX_BYTES);
    }

    /** For the messages of another protocol. */
    public MessageFraming(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** A message with its length before it. */
    public static byte[] frame(byte[] message) {
        return ByteBuffer.allocate(LENGTH_BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** The same for a message in pieces, which are not copied. */
    public static List<byte[]> frame(List<byte[]> message) {
        int length = 0;
        for (byte[] piece : message) {
            length += piece.length;
        }
        List<byte[]> framed = new ArrayList<>(message);
        framed.addFirst(ByteBuffer.allocate(LENGTH_BYTES).putInt(length).array());
        return framed;
    }

    /** The messages that are complete with this piece, in order. */
    public Decoded<List<byte[]>> add(byte[] piece) {
        return add(List.of(ByteBuffer.wrap(piece)));
    }

    /** The same for what remains of several pieces, which is read. */
    public Decoded<List<byte[]>> add(List<ByteBuffer> pieces) {
        if (refused) {
            return Decoded.refused("stream-lost", "a message before this one was refused");
        }
        List<byte[]> messages = new ArrayList<>();
        pieces.forEach(piece -> cut(piece, messages));
        return refused
                ? Decoded.refused("message-too-long", "at least 1 byte, at most " + maxBytes)
                : Decoded.ok(messages);
    }

    /** Returns how many bytes of the unfinished message have arrived. */
    public int unfinishedBytes() {
        return messageFilled;
    }

    private void cut(ByteBuffer piece, List<byte[]> messages) {
        while (piece.hasRemaining() && !refused) {
            if (lengthFilled < LENGTH_BYTES) {
                length[lengthFilled++] = piece.get();
                begin();
            } else {
                int part = Math.min(piece.remaining(), message.length - messageFilled);
                piece.get(message, messageFilled, part);
                messageFilled += part;
                if (messageFilled == message.length) {
                    messages.add(message);
                    forget();
                }
            }
        }
    }

    private void begin() {
        if (lengthFilled == LENGTH_BYTES) {
            long announced = new ByteReader(length).u32();
            refused = announced < 1 || announced > maxBytes;
            message = new byte[refused ? 0 : (int) announced];
        }
    }

    private void forget() {
        message = new byte[0];
        messageFilled = 0;
        lengthFilled = 0;
    }
}
