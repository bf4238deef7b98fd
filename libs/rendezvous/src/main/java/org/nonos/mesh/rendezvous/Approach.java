package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A way to a service.
 *
 * @param points in the order in which they are tried
 * @param ticket from the service's last reply
 * @param untilMicros when the descriptor is to be fetched again
 */
record Approach(List<IntroductionPoint> points, NodeId rendezvousPoint, Optional<Bytes32> ticket, long untilMicros) {

    Approach at(NodeId otherPoint) {
        return new Approach(points, otherPoint, ticket, untilMicros);
    }

    /** With the introduction point that has worked in front. */
    Approach confirmed(IntroductionPoint by, Optional<Bytes32> newTicket) {
        List<IntroductionPoint> order = new ArrayList<>(points);
        Collections.swap(order, 0, order.indexOf(by));
        return new Approach(order, rendezvousPoint, newTicket, untilMicros);
    }

    @Override
    public String toString() {
        return "Approach[]";
    }
}
