package org.nonos.mesh.rollout.report;

import java.time.Duration;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneCipher;

/** A report as directories and mirrors see it. All have the same size, and none shows its node. {@link ReportKey} seals and opens them. */
public final class SealedReport {
    /** Nodes forget a report this long after it was made. */
    public static final long RETENTION_MILLIS = Duration.ofDays(30).toMillis();

    static final int CONTENT_BYTES = 768;
    private static final int SEALED_BYTES = ZoneCipher.KEY_BYTES + CONTENT_BYTES + ZoneCipher.TAG_BYTES;

    /**
     * The part of a report that is not encrypted.
     *
     * @param slot the public key under which one follow reports on this topic
     * @param atMillis the follower's time of day; a later report replaces an earlier one in its slot
     * @param untilMillis the time from which the follower counts as silent, or 0 if it has left
     */
    public record Header(ReportTopic topic, Bytes32 slot, long atMillis, long untilMillis) {
        public boolean hasLeft() {
            return untilMillis == 0;
        }

        public boolean isObsolete(long nowMillis) {
            return atMillis < nowMillis - RETENTION_MILLIS;
        }

        byte[] followedBy(byte[] rest) {
            return topic.write(new ByteWriter())
                    .bytes32(slot)
                    .u63(atMillis)
                    .u63(untilMillis)
                    .bytes(rest)
                    .toArray();
        }
    }

    private final Header header;
    private final byte[] sealed;
    private final byte[] topicSignature;
    private final byte[] slotSignature;

    SealedReport(Header header, byte[] sealed, byte[] topicSignature, byte[] slotSignature) {
        this.header = header;
        this.sealed = sealed;
        this.topicSignature = topicSignature;
        this.slotSignature = slotSignature;
    }

    /** Reads a report without verifying it. */
    public static SealedReport read(ByteReader in) {
        return new SealedReport(
                new Header(ReportTopic.read(in), in.bytes32(), in.u63(), in.u63()),
                in.bytes(SEALED_BYTES),
                in.bytes(Signatures.SIGNATURE_BYTES),
                in.bytes(Signatures.SIGNATURE_BYTES));
    }

    public void write(ByteWriter out) {
        out.bytes(header.followedBy(sealed)).bytes(topicSignature).bytes(slotSignature);
    }

    /** Returns whether the author has both the zone's link and the key of the slot. */
    public boolean verifies() {
        byte[] signed = header.followedBy(sealed);
        return Signatures.verify(
                        new NodeId(header.topic().key()), SignatureDomain.REPORT_ENVELOPE, signed, topicSignature)
                && Signatures.verify(new NodeId(header.slot()), SignatureDomain.REPORT_ENVELOPE, signed, slotSignature);
    }

    public Header header() {
        return header;
    }

    byte[] sealed() {
        return sealed;
    }
}
