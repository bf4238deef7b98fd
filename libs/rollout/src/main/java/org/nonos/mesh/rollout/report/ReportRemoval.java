package org.nonos.mesh.rollout.report;

import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.HybridKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The owner's order to delete the reports of retired followers.
 *
 * @param untilMillis later reports stay, so that a replay of the order cannot remove a follower that has come back
 */
public record ReportRemoval(ReportTopic topic, List<Bytes32> slots, long untilMillis, byte[] signature) {
    public static final int SIGNATURE_BYTES = HybridKey.SIGNATURE_BYTES;
    private static final String DOMAIN = "zone-report-removal";

    /** Orders directories and mirrors to delete the reports that were made in these slots up to that time. */
    public static ReportRemoval sign(
            WorkingKey key, ReportTopic topic, List<Bytes32> slots, long untilMillis, RandomGenerator random) {
        return new ReportRemoval(
                topic, slots, untilMillis, key.signOrder(DOMAIN, signedPart(topic, slots, untilMillis), random));
    }

    private static byte[] signedPart(ReportTopic topic, List<Bytes32> slots, long untilMillis) {
        ByteWriter out = topic.write(new ByteWriter()).u63(untilMillis);
        slots.forEach(out::bytes32);
        return out.toArray();
    }

    /** Returns whether the key that signed this head has also signed the order. */
    public boolean verifies(ZoneHead head) {
        return head.zone().equals(topic.zone())
                && HybridKey.verify(head.workingKey(), DOMAIN, signedPart(topic, slots, untilMillis), signature);
    }
}
