package org.nonos.mesh.gateway.service.web.event;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.event.EventRecord;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;

/** Builds {@link OperatorEventJson}. */
final class OperatorEventMapper {

    /** The attribute that is meant for people. */
    static final String TEXT = "text";

    private OperatorEventMapper() {}

    static OperatorEventJson of(OperatorEvent event, long heardAtMillis, NodeId self, boolean postQuantum) {
        Map<String, String> others = new TreeMap<>(event.attributes());
        String text = Objects.requireNonNullElse(others.remove(TEXT), "");
        return new OperatorEventJson(
                EventRecord.idOf(event).hex(),
                event.issuer().onionAddress().text(),
                event.issuer().equals(self),
                event.atMillis(),
                heardAtMillis,
                event.type(),
                text,
                others,
                postQuantum);
    }
}
