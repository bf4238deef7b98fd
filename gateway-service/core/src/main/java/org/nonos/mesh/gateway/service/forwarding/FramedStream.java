package org.nonos.mesh.gateway.service.forwarding;

import java.util.Arrays;
import org.nonos.mesh.onion.cell.EndReason;

/** A stream of which a first part is read in fields and frames ({@code length u16 | bytes}), and the rest as it comes. */
public final class FramedStream implements ByteStream {

    private final ByteStream stream;
    private byte[] ahead = new byte[0];
    private int consumed;
    private int skipped;

    public FramedStream(ByteStream stream) {
        this.stream = stream;
    }

    /** Exactly so many bytes; an end before them is a failure. */
    public byte[] exactly(int count, long deadlineNanos) throws StreamFailure {
        byte[] bytes = new byte[count];
        for (int filled = 0; filled < count; ) {
            if (consumed == ahead.length) {
                refill(bytes, filled, deadlineNanos);
            }
            int part = Math.min(count - filled, ahead.length - consumed);
            System.arraycopy(ahead, consumed, bytes, filled, part);
            consumed += part;
            filled += part;
        }
        return bytes;
    }

    /** Whether the last read has left bytes over. */
    public boolean hasUnread() {
        return consumed < ahead.length;
    }

    /** After a timeout, the bytes that were taken already can be read again. */
    private void refill(byte[] taken, int count, long deadlineNanos) throws StreamFailure {
        consumed = 0;
        try {
            ahead = stream.read(deadlineNanos);
        } catch (StreamFailure e) {
            ahead = Arrays.copyOf(taken, count);
            throw e;
        }
        if (ahead.length == 0) {
            throw new StreamFailure(EndReason.PROTOCOL, "the remote node stopped in the middle of a message");
        }
    }

    /** The next {@link #frame} begins one byte later. Does not wait for that byte. */
    public void skipByteBeforeFrame() {
        skipped = 1;
    }

    /** @param maxBytes a longer frame is a failure, told before it is read */
    public byte[] frame(int maxBytes, long deadlineNanos) throws StreamFailure {
        byte[] length = exactly(skipped + 2, deadlineNanos);
        int count = (length[skipped] & 0xff) << 8 | (length[skipped + 1] & 0xff);
        skipped = 0;
        if (count > maxBytes) {
            throw new StreamFailure(EndReason.PROTOCOL, "the remote node sent a message that is too long");
        }
        return exactly(count, deadlineNanos);
    }

    public void sendFrame(byte[] frame) throws StreamFailure {
        byte[] all = new byte[2 + frame.length];
        all[0] = (byte) (frame.length >> 8);
        all[1] = (byte) frame.length;
        System.arraycopy(frame, 0, all, 2, frame.length);
        write(all, 0, all.length);
    }

    @Override
    public Carrier carrier() {
        return stream.carrier();
    }

    @Override
    public void onDrain(Runnable listener) {
        stream.onDrain(listener);
    }

    @Override
    public void markSilent() {
        stream.markSilent();
    }

    @Override
    public byte[] read(long deadlineNanos) throws StreamFailure {
        return consumed == ahead.length ? stream.read(deadlineNanos) : exactly(ahead.length - consumed, deadlineNanos);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws StreamFailure {
        stream.write(bytes, offset, length);
    }

    /** What was read ahead goes first. */
    @Override
    public boolean deliverTo(Receiver receiver, byte[] before) {
        byte[] first = Arrays.copyOf(before, before.length + ahead.length - consumed);
        System.arraycopy(ahead, consumed, first, before.length, ahead.length - consumed);
        return stream.deliverTo(receiver, first);
    }

    @Override
    public int writeSome(byte[] bytes, int offset, int length) {
        return stream.writeSome(bytes, offset, length);
    }

    @Override
    public void finish() {
        stream.finish();
    }

    @Override
    public void fail(EndReason reason) {
        stream.fail(reason);
    }
}
