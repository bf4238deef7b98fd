package org.nonos.mesh.admin.event;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.EventStream;
import org.nonos.mesh.admin.PagedList;

/** The calls for the node's event stream, and notices between operators. */
public final class EventApi {

    private EventApi() {}

    /** The node's events after that id, as they happen; 0 begins with the oldest that is kept. */
    public static Call<EventStream<NodeEvent>> follow(long afterId) {
        return Call.events(NodeEvent.class, "events").header("Last-Event-ID", String.valueOf(afterId));
    }

    /** Operator events, the last to arrive first. */
    public static PagedList<OperatorEventJson> operatorEvents() {
        return new PagedList<>(OperatorEventJson.class, "operator-events");
    }

    /** Signs an operator event and sends it to all nodes. */
    public static Call<OperatorEventJson> send(NewOperatorEventJson event) {
        return Call.post(OperatorEventJson.class, "operator-events").json(event);
    }
}
