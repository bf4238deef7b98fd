package org.nonos.mesh.admin.event;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened on this node.
 *
 * @param id rises with each event, also over a restart; a gap has the id after which events are missing
 * @param type is the id of an {@link EventType}
 * @param operatorEvent is the content of an event of the type {@code operator-event}, and otherwise null
 */
public record NodeEvent(
        long id,
        String type,
        long atMillis,
        Map<String, String> attributes,
        @Nullable OperatorEventJson operatorEvent) {

    public boolean is(EventType wanted) {
        return type.equals(wanted.id());
    }

    /** Returns an empty text if the event lacks the attribute. */
    public String get(EventAttribute attribute) {
        return attributes.getOrDefault(attribute.id(), "");
    }
}
