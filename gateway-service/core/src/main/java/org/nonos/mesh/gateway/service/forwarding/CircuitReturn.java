package org.nonos.mesh.gateway.service.forwarding;

import io.grpc.Context;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.routing.ReleaseRequest;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.layer.Layer;

/** Gives circuits back to routing. */
final class CircuitReturn {

    private CircuitReturn() {}

    /** Outside the call in which it may be asked for: that one ends now, and would take this one with it. */
    static void of(LocalChannels channels, long handle, CircuitOutcome outcome) {
        ReleaseRequest request = ReleaseRequest.newBuilder()
                .setHandle(handle)
                .setFailure(outcome.code())
                .build();
        // Where routing is away, its circuits are too.
        Context.ROOT.run(() -> RoutingGrpc.newStub(channels.to(Layer.ROUTING))
                .releaseCircuit(request, new IgnoredReply("circuit " + handle + " could not be given back")));
    }
}
