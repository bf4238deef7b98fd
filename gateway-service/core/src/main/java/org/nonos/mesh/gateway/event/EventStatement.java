package org.nonos.mesh.gateway.event;

import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Makes the line with which a capsule must begin if its proof is to count for an operator event. The proof is about the capsule's
 * content, so it then fits no event of another mesh, issuer, type or text.
 */
public final class EventStatement {
    /** This attribute names the capsule. The line cannot cover it, because the capsule's id depends on the line. */
    public static final String CAPSULE_ATTRIBUTE = "capsuleId";

    private EventStatement() {}

    /** Returns the line in ASCII, with its line feed. The attributes include the event's text. */
    public static String of(byte[] realmTag, NodeId issuer, String type, Map<String, String> attributes) {
        Map<String, String> covered = new TreeMap<>(attributes);
        covered.remove(CAPSULE_ATTRIBUTE);
        ByteWriter payload = new ByteWriter().text(type);
        covered.forEach((key, value) -> payload.text(key).text(value));
        return "nonos-mesh-v1/operator-event " + HexFormat.of().formatHex(realmTag) + " "
                + issuer.key().hex() + " "
                + Hashes.domain("event-statement", payload.toArray()).hex() + "\n";
    }
}
