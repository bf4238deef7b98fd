package org.nonos.mesh.simulator.mesh;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingLimits;

/** Lets a test see what nodes ask for, and plant a leak by changing it. */
interface Tap {
    Tap NONE = new Tap() {};

    /** Returns what routing is asked in its place. */
    default RoutingInput.AcquireSet requested(SimulatedNode origin, RoutingInput.AcquireSet request) {
        return request;
    }

    /** A smaller table is filled sooner. */
    default RoutingLimits routingLimits() {
        return RoutingLimits.DEFAULT;
    }

    /** Returns whether a dial leaves the node at all. */
    default boolean letsDial(SimulatedNode origin, NodeId peer) {
        return true;
    }

    /** Returns whether the frames of a layer leave their nodes. */
    default boolean letsSend(Layer layer) {
        return true;
    }

    default void linked(SimulatedNode from, SimulatedNode to) {}

    /** The state layer sends this request over a circuit with these hops. */
    default void asked(SimulatedNode origin, List<NodeId> hops, byte[] request) {}

    /** By discovery. */
    default void dialled(SimulatedNode origin, NodeId peer) {}
}
