package org.nonos.mesh.rollout.report;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneId;

/**
 * Names the reports about one label without showing the label.
 *
 * @param key a public key whose secret half only holders of the zone's link can derive
 */
public record ReportTopic(ZoneId zone, Bytes32 key) {
    public static ReportTopic read(ByteReader in) {
        return new ReportTopic(new ZoneId(in.bytes(ZoneId.BYTES)), in.bytes32());
    }

    public ByteWriter write(ByteWriter out) {
        return out.bytes(zone.toArray()).bytes32(key);
    }

    public Bytes32 hash() {
        return Hashes.domain("report-topic", zone.toArray(), key.toArray());
    }

    @Override
    public String toString() {
        return "ReportTopic[]";
    }
}
