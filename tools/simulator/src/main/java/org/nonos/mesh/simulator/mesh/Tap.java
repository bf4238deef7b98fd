package org.nonos.mesh.simulator.mesh;

import org.nonos.mesh.protocol.identity.NodeId;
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

    /** By discovery. */
    default void dialled(SimulatedNode origin, NodeId peer) {}
}
