package org.nonos.mesh.gateway.service.expose;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.NoPathToSelf;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.rendezvous.RequestEffect;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.StreamRoute;

/**
 * Opens the streams that cores ask for, over circuits. That includes those to this node: a quicker answer would give it away.
 *
 * @param own takes a stream to this node in a mesh that is too small for a circuit back to it
 */
record StreamDialer(SharedCircuits circuits, Consumer<ByteStream> own) {

    /** Blocks. */
    ByteStream open(RequestEffect.Open wanted) throws StreamFailure {
        StreamRoute route = wanted.route();
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wanted.patienceMillis());
        try {
            return circuits.open(
                    new SharedCircuits.Key(route.node(), wanted.purpose(), route.isolation(), route.hostedService()),
                    ServiceRequest.SERVICE,
                    route.avoid(),
                    deadlineNanos);
        } catch (NoPathToSelf e) {
            // A node without links would always end up as its own introduction point, and later publish that.
            if (wanted.purpose() == CircuitPurpose.SERVICE_INTRODUCTION) {
                throw e;
            }
            LoopStream[] ends = LoopStream.pair();
            own.accept(ends[1]);
            return ends[0];
        }
    }
}
