package org.nonos.mesh.gateway.event;

import java.util.List;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;

/** Holds the time of one input, and collects the writes and effects that the input causes. */
record Step(Clocks clocks, List<Write> writes, List<EventEffect> effects) {

    long wallMillis() {
        return clocks.wallMillis();
    }

    long steadyMillis() {
        return clocks.steadyMillis();
    }

    void send(NodeId peer, EventMessage message) {
        effects.add(new EventEffect.SendFrame(peer, message));
    }

    void refuse(String reason) {
        effects.add(new EventEffect.Refused(reason));
    }

    <A> void answer(Ask<A> ask, A value) {
        effects.add(new EventEffect.Answer<>(ask, value));
    }
}
