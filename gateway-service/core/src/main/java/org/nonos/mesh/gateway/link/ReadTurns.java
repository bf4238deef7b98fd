package org.nonos.mesh.gateway.link;

/**
 * Decides how many bytes a link's socket must hold before reading it is worth a wake-up. The method is the interrupt
 * coalescing of network cards: a busy link is read when a batch has arrived or when its turn ends, whichever comes
 * first. A link that carries short messages, or little at all, is read as soon as TLS can release something.
 */
public final class ReadTurns {

    /** A turn ends at the latest after this time, which bounds what a cell behind bulk traffic loses at each hop. */
    static final long MAX_TURN_MICROS = 25_000;

    /** A turn ends as soon as this much has arrived. That is less than half of the smallest circuit window, so a turn does not stall a sender. */
    public static final int BATCH_BYTES = 40 * 1024;

    /** A link counts as busy only after this many bytes without a pause, so a page or a small file waits for no turn. */
    static final int BUSY_BYTES = 2 * 1024 * 1024;

    /** A link is idle again after this time without bulk traffic. */
    static final long PAUSE_MICROS = 500_000;

    /** A read or a record of three cells or more is part of a batch. Requests and acknowledgements are shorter. */
    private static final int BULK_BYTES = 12_000;

    /** A link that delivers a batch sooner than this is read in large pieces anyway. */
    private static final long MIN_TURN_MICROS = 2_000;

    /** A turn lasts this many times as long as a batch is expected to take, so the end of a transfer waits little. */
    private static final int HEADROOM = 2;

    /** The rate is measured anew after each stretch of this many bytes. */
    private static final int MEASURED_BYTES = 256 * 1024;

    /** Less than this arrives with the next packet, so a threshold would save nothing. */
    private static final int PACKET_BYTES = 1_500;

    private static final int RECORD_HEAD_BYTES = 5;

    private int headBytes;
    private int recordBytes;
    private int missingBytes;
    private boolean bulk;
    private long bulkAtMicros = Long.MIN_VALUE / 2;
    private long busyBytes;
    private long measuredBytes;
    private long measuredSinceMicros;
    private long turnMicros;

    /** Gives the bytes of one read. */
    public interface Bytes {
        int unsignedAt(int offset);
    }

    /** Follows the TLS records (RFC 8446, section 5.1) through the next bytes of the stream. Nothing here trusts their lengths. */
    public void read(Bytes bytes, int length, long nowMicros) {
        int at = 0;
        while (at < length) {
            if (missingBytes > 0) {
                int part = Math.min(missingBytes, length - at);
                missingBytes -= part;
                at += part;
            } else {
                recordBytes = (recordBytes << 8 | bytes.unsignedAt(at++)) & 0xffff;
                headBytes = (headBytes + 1) % RECORD_HEAD_BYTES;
                missingBytes = headBytes == 0 ? recordBytes : 0;
            }
        }
        bulk = length >= BULK_BYTES || (missingBytes > 0 && recordBytes >= BULK_BYTES);
        if (bulk) {
            measure(length, nowMicros);
        }
    }

    private void measure(int length, long nowMicros) {
        if (nowMicros - bulkAtMicros > PAUSE_MICROS) {
            busyBytes = 0;
            measuredBytes = 0;
            measuredSinceMicros = nowMicros;
        }
        bulkAtMicros = nowMicros;
        busyBytes += length;
        measuredBytes += length;
        if (measuredBytes >= MEASURED_BYTES) {
            long batchMicros = (nowMicros - measuredSinceMicros) * BATCH_BYTES / measuredBytes;
            turnMicros = batchMicros < MIN_TURN_MICROS ? 0 : Math.min(MAX_TURN_MICROS, HEADROOM * batchMicros);
            measuredBytes = 0;
            measuredSinceMicros = nowMicros;
        }
    }

    /** Returns for how long the next read may wait for a batch, or 0 if it must not wait for one. */
    public long turnMicros() {
        return bulk && busyBytes >= BUSY_BYTES ? turnMicros : 0;
    }

    public boolean isWithinRecord() {
        return missingBytes > 0;
    }

    /** Returns the bytes to wait for outside a turn: the rest of the record that has begun, or else one byte. */
    public int neededBytes() {
        return missingBytes > PACKET_BYTES ? Math.min(missingBytes, BATCH_BYTES) : 1;
    }
}
