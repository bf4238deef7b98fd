package org.nonos.mesh.gateway.service.expose;

import java.nio.ByteBuffer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.Carrier;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.RecordKeys;
import org.nonos.mesh.rendezvous.SealedRecords;

/** A stream that its two ends alone can read: what the node between them could change or cut off ends in a failure. */
final class SealedStream implements ByteStream {

    /** Records in one write, which wakes the thread that carries them on. */
    private static final int JOINED_RECORDS = 32;

    private final FramedStream records;
    private final SealedRecords out;
    private final SealedRecords in;
    private volatile boolean finished;
    private volatile boolean ended;

    SealedStream(FramedStream records, RecordKeys keys) {
        this.records = records;
        this.out = keys.sending();
        this.in = keys.receiving();
    }

    @Override
    public Carrier carrier() {
        return records.carrier();
    }

    @Override
    public void onDrain(Runnable listener) {
        records.onDrain(listener);
    }

    @Override
    public void markSilent() {
        records.markSilent();
    }

    @Override
    public byte[] read(long deadlineNanos) throws StreamFailure {
        if (ended) {
            return new byte[0];
        }
        byte[] sealed = records.frame(SealedRecords.MAX_TEXT_BYTES + SealedRecords.TAG_BYTES, deadlineNanos);
        if (!(in.open(sealed) instanceof Decoded.Ok<byte[]>(byte[] text))) {
            records.fail(EndReason.PROTOCOL);
            throw new StreamFailure(EndReason.PROTOCOL, "the data was altered in transit");
        }
        ended = text.length == 0;
        return text;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws StreamFailure {
        for (int at = 0; at < length; ) {
            int count = Math.min(JOINED_RECORDS, Math.ceilDiv(length - at, SealedRecords.MAX_TEXT_BYTES));
            ByteBuffer joined =
                    ByteBuffer.allocate(count * (Short.BYTES + SealedRecords.MAX_TEXT_BYTES + SealedRecords.TAG_BYTES));
            for (int i = 0; i < count; i++, at += SealedRecords.MAX_TEXT_BYTES) {
                joined.put(out.seal(bytes, offset + at, Math.min(SealedRecords.MAX_TEXT_BYTES, length - at)));
            }
            records.write(joined.array(), 0, joined.position());
        }
    }

    private void record(byte[] bytes, int offset, int length) throws StreamFailure {
        byte[] record = out.seal(bytes, offset, length);
        records.write(record, 0, record.length);
    }

    @Override
    public synchronized void finish() {
        if (!finished) {
            finished = true;
            try {
                record(new byte[0], 0, 0);
                records.finish();
            } catch (StreamFailure e) {
                records.fail(EndReason.FAILED);
            }
        }
    }

    /** Once both directions have had their last record, what is still on its way must not be broken off. */
    @Override
    public void fail(EndReason reason) {
        if (!finished || !ended) {
            records.fail(reason);
        }
    }
}
