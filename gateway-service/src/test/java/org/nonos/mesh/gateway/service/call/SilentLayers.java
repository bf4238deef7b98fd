package org.nonos.mesh.gateway.service.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import org.nonos.mesh.simulation.VirtualTime;

/** Plays layers whose hosts have gone. A call to them ends only when the gateway cancels it, on a timer in virtual time. */
public final class SilentLayers extends Channel {

    public static LayerCalls calls(VirtualTime time) {
        return new LayerCalls(_ -> new SilentLayers(), _ -> false, time::afterMillis);
    }

    @Override
    public String authority() {
        return "silent";
    }

    @Override
    public <A, B> ClientCall<A, B> newCall(MethodDescriptor<A, B> method, CallOptions options) {
        return new ClientCall<>() {
            private Listener<B> listener;

            @Override
            public void start(Listener<B> given, Metadata headers) {
                listener = given;
            }

            @Override
            public void cancel(String message, Throwable cause) {
                Listener<B> open = listener;
                listener = new Listener<>() {};
                open.onClose(Status.CANCELLED.withCause(cause), new Metadata());
            }

            @Override
            public void request(int count) {}

            @Override
            public void sendMessage(A message) {}

            @Override
            public void halfClose() {}
        };
    }
}
