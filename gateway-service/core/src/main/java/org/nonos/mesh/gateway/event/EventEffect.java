package org.nonos.mesh.gateway.event;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;

/** The {@link EventCore} asks its shell for these actions. */
public sealed interface EventEffect {

    record Persist(List<Write> writes) implements EventEffect, Durable {}

    record Answer<A>(Ask<A> to, A answer) implements EventEffect, Answered<A> {}

    record SendFrame(NodeId peer, EventMessage message) implements EventEffect {}

    /** Gossips one of this node's events, which vouches for its feeds at other nodes. */
    record Gossip(OperatorEvent event) implements EventEffect {}

    /** Asks for a {@link EventInput.Seal} behind the inputs that wait, so that their events share a batch. */
    record SealSoon() implements EventEffect {}

    /** Gives the core this input once all earlier writes are committed. */
    record RepairSoon(EventInput.Repair input) implements EventEffect {}

    /** Lets readers have the events up to this id. */
    record Visible(long id) implements EventEffect {}

    /** So many of this node's own events have expired before any peer fetched them. */
    record ExpiredUndelivered(int events) implements EventEffect {}

    /** Says what speaks against the clock from now on. */
    record ClockDoubted(Optional<ClockDoubt> doubt) implements EventEffect {}

    record Refused(String reason) implements EventEffect {}
}
