package org.nonos.mesh.gateway.service.expose;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.NoPathToSelf;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.rendezvous.ClientEffect;
import org.nonos.mesh.rendezvous.RequestEffect;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.StreamRoute;

/**
 * Opens the streams that cores ask for, over circuits. That includes those to this node: a quicker answer would give it away.
 *
 * @param own takes a stream to this node in a mesh that is too small for a circuit back to it
 */
record StreamDialer(SharedCircuits circuits, Consumer<ByteStream> own) {

    /** Longer than routing takes by default, since a stream that comes meanwhile shares the outcome. */
    private static final long PREPARE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static SharedCircuits.Key keyOf(StreamRoute route, CircuitPurpose purpose) {
        return new SharedCircuits.Key(route.node(), purpose, route.isolation(), route.hostedService());
    }

    /** Blocks. */
    void prepare(ClientEffect.Prepare wanted) {
        try {
            circuits.prepare(
                    keyOf(wanted.route(), wanted.purpose()), wanted.route().avoid(), System.nanoTime() + PREPARE_NANOS);
        } catch (StreamFailure e) {
            // The stream asks again, and reports its own failure.
        }
    }

    /** Blocks. */
    ByteStream open(RequestEffect.Open wanted) throws StreamFailure {
        StreamRoute route = wanted.route();
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wanted.patienceMillis());
        try {
            return circuits.open(keyOf(route, wanted.purpose()), ServiceRequest.SERVICE, route.avoid(), deadlineNanos);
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
