package org.nonos.mesh.protocol.discovery;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * The trust score of beacons and records: what the signed evidence of others says of a node. Whoever holds that evidence can
 * compute it again, so nobody needs to believe it.
 *
 * @param thousandths 0 to 1,000
 */
public record VouchedScore(int thousandths) {

    /** Also of a node that says nothing. */
    public static final VouchedScore ZERO = new VouchedScore(0);

    private static final int WHOLE = 1_000;

    public VouchedScore {
        if (thousandths < 0 || thousandths > WHOLE) {
            throw new IllegalArgumentException("a score of " + thousandths + " thousandths");
        }
    }

    /** The nearest to a number from 0 to 1. */
    public static VouchedScore of(double score) {
        return new VouchedScore(Math.clamp(Math.round(WHOLE * score), 0, WHOLE));
    }

    /** Of a beacon that has been verified. */
    public static VouchedScore ofBeacon(byte[] beacon) {
        return TlvFrame.decode(beacon, FrameType.BEACON, Beacon.MAX_BYTES)
                .asOptional()
                .map(VouchedScore::read)
                .orElse(ZERO);
    }

    /** From 0 to 1. */
    public double value() {
        return (double) thousandths / WHOLE;
    }

    /** Nonsense is not refused: earlier releases pass it on unread, and would be blamed. */
    static VouchedScore read(TlvFrame frame) {
        byte[] value = frame.value(TlvType.VOUCHED_SCORE);
        int said = value == null || value.length != Short.BYTES ? 0 : new ByteReader(value).u16();
        return said == 0 || said > WHOLE ? ZERO : new VouchedScore(said);
    }

    TlvWriter write(TlvWriter out) {
        return thousandths == 0
                ? out
                : out.put(
                        TlvType.VOUCHED_SCORE,
                        new ByteWriter(Short.BYTES).u16(thousandths).toArray());
    }
}
