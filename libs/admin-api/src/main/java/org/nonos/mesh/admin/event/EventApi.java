package org.nonos.mesh.admin.event;

import java.util.Set;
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

    /** Follows only the events of these types, and the operator events of these topics. Gaps among them always come too. */
    public static Call<EventStream<NodeEvent>> follow(long afterId, Set<EventType> types, Set<String> topics) {
        Call<EventStream<NodeEvent>> call = follow(afterId);
        for (EventType type : types) {
            call = call.query("type", type.id());
        }
        for (String topic : topics) {
            call = call.query("topic", topic);
        }
        return call;
    }

    /** Operator events, the last to arrive first. */
    public static PagedList<OperatorEventJson> operatorEvents() {
        return new PagedList<>(OperatorEventJson.class, "operator-events");
    }

    /** Returns the line with which a capsule must begin if its proof is to count for this event. */
    public static Call<EventStatementJson> statement(NewOperatorEventJson event) {
        return Call.post(EventStatementJson.class, "operator-events/statement").json(event);
    }

    /** Signs an operator event and sends it to all nodes. */
    public static Call<OperatorEventJson> send(NewOperatorEventJson event) {
        return Call.post(OperatorEventJson.class, "operator-events").json(event);
    }
}
