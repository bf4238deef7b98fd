package org.nonos.mesh.gateway.service.web.event;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * @param atMillis by the issuer's clock
 * @param attributes all but the text
 */
record OperatorEventJson(
        String eventId,
        String issuer,
        boolean own,
        long atMillis,
        long heardAtMillis,
        String type,
        String text,
        Map<String, String> attributes) {

    /** The attribute that is meant for people. */
    static final String TEXT = "text";

    static OperatorEventJson of(OperatorEvent event, long heardAtMillis, NodeId self) {
        Map<String, String> others = new TreeMap<>(event.attributes());
        String text = Objects.requireNonNullElse(others.remove(TEXT), "");
        return new OperatorEventJson(
                Hashes.sha256(event.encode()).hex(),
                event.issuer().onionAddress().text(),
                event.issuer().equals(self),
                event.atMillis(),
                heardAtMillis,
                event.type(),
                text,
                others);
    }
}
