package org.nonos.mesh.zone;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The owner's word that one mirror may, or may no longer, serve a zone to browsers. {@link WorkingKey#consent} signs it. */
public record WebConsent(ZoneId zone, boolean given, byte[] signature) {
    public static final int SIGNATURE_BYTES = HybridKey.SIGNATURE_BYTES;

    static final String DOMAIN = "zone-web";

    static byte[] signedPart(ZoneId zone, NodeId mirror, boolean given) {
        return new ByteWriter()
                .bytes(zone.toArray())
                .bytes(mirror.toArray())
                .u8(given ? 1 : 0)
                .toArray();
    }

    /** Whether it is meant for this mirror, and signed by the key that signed this head. */
    public boolean verifies(NodeId mirror, ZoneHead head) {
        return head.zone().equals(zone)
                && HybridKey.verify(
                        head.certificate().workingKey(), DOMAIN, signedPart(zone, mirror, given), signature);
    }
}
