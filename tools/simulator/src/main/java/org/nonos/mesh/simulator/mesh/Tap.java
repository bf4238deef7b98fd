package org.nonos.mesh.simulator.mesh;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.RoutingInput;

/** Lets a test see what nodes ask for, and plant a leak by changing it. */
interface Tap {
    Tap NONE = new Tap() {};

    /** Returns what routing is asked in its place. */
    default RoutingInput.AcquireSet requested(SimulatedNode origin, RoutingInput.AcquireSet request) {
        return request;
    }

    /** By discovery. */
    default void dialled(SimulatedNode origin, NodeId peer) {}
}
