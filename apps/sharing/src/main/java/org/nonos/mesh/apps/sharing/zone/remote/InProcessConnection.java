package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;

/** A connection to this node itself, in a mesh that is too small for a circuit back to it. */
public final class InProcessConnection implements ZoneConnection {
    private final Function<ZoneRequest, ZoneReply> handler;
    private final Queue<ZoneRequest> unanswered = new ArrayDeque<>();

    public InProcessConnection(Function<ZoneRequest, ZoneReply> handler) {
        this.handler = handler;
    }

    @Override
    public void send(List<? extends ZoneRequest> requests) {
        unanswered.addAll(requests);
    }

    @Override
    public ZoneReply receive() {
        return handler.apply(unanswered.remove());
    }

    @Override
    public void close() {
        unanswered.clear();
    }
}
