package org.nonos.mesh.kit.trace;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.micrometer.observation.ObservationRegistry;
import org.nonos.mesh.protocol.layer.Layer;

/** Observes the start and the end of each local call to one layer. It never reads a message or a status description. */
record CallInterceptor(Layer layer, ObservationRegistry registry) implements ClientInterceptor, ServerInterceptor {

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of(TraceContext.HEADER, Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public <A, B> ClientCall<A, B> interceptCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
        Operation.Kind kind = method.getType() == MethodDescriptor.MethodType.UNARY
                ? Operation.Kind.UNARY_CALL
                : Operation.Kind.STREAM_CALL;
        TraceContext parent = TraceContext.current();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<B> listener, Metadata headers) {
                Operation operation = new Operation(kind, layer, parent).start(registry);
                if (parent != null) {
                    headers.put(HEADER, operation.trace().header());
                }
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                try {
                                    end(operation, method, status);
                                } finally {
                                    super.onClose(status, trailers);
                                }
                            }
                        },
                        headers);
            }
        };
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
            ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
        TraceContext parent = TraceContext.ofHeader(headers.get(HEADER));
        if (parent == null) {
            return next.startCall(call, headers);
        }
        Operation operation = new Operation(Operation.Kind.SERVED_CALL, layer, parent).start(registry);
        ServerCall<A, B> observed = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                end(operation, call.getMethodDescriptor(), status);
                super.close(status, trailers);
            }
        };
        return new SimpleForwardingServerCallListener<>(
                Contexts.interceptCall(operation.trace().grpcContext(), observed, headers, next)) {
            @Override
            public void onCancel() {
                end(operation, call.getMethodDescriptor(), Status.CANCELLED);
                super.onCancel();
            }

            @Override
            public void onComplete() {
                // The operation is still open only if its handler has thrown, because gRPC then bypasses close().
                end(operation, call.getMethodDescriptor(), Status.UNKNOWN);
                super.onComplete();
            }
        };
    }

    /** Cancellation is the normal way to end a stream, so it does not count as a failure. */
    private static void end(Operation operation, MethodDescriptor<?, ?> method, Status status) {
        String name = method.getFullMethodName();
        operation.end(
                name.substring(name.lastIndexOf('.') + 1),
                status.getCode().name(),
                !status.isOk() && status.getCode() != Status.Code.CANCELLED);
    }
}
