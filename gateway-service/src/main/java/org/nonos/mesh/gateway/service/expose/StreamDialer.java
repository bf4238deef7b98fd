package org.nonos.mesh.gateway.service.expose;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.rendezvous.RequestEffect;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.StreamRoute;

/**
 * Opens the streams that cores ask for.
 *
 * @param own takes a stream to this node itself, which no circuit reaches
 */
record StreamDialer(NodeId self, SharedCircuits circuits, Consumer<ByteStream> own) {

    /** Blocks. */
    ByteStream open(RequestEffect.Open wanted) throws StreamFailure {
        StreamRoute route = wanted.route();
        if (route.node().equals(self)) {
            LoopStream[] ends = LoopStream.pair();
            own.accept(ends[1]);
            return ends[0];
        }
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wanted.patienceMillis());
        return circuits.open(route.node(), ServiceRequest.SERVICE, route.isolation(), route.avoid(), deadlineNanos);
    }
}
