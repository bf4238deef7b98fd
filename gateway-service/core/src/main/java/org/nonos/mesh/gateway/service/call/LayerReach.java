package org.nonos.mesh.gateway.service.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.layer.Layer;

/**
 * Tells a layer that is slow from one that is gone. Both end a call with much the same status, so what counts is how far
 * the call came. The status then has the {@link CallFailure} to answer with as its cause.
 *
 * <p>A call that has not been sent proves nothing by itself, because a busy machine or a garbage collection can hold up this
 * process's own network thread. The layer counts as gone only if there is also no connection with it.
 */
final class LayerReach implements ClientInterceptor {

    /** Ends a unary call that has not been sent after so long, whatever its deadline, unless its layer is connected. */
    static final CallOptions.Key<Duration> CONNECT_TIMEOUT = CallOptions.Key.create("connect-timeout");

    interface Timer {
        void afterMillis(long millis, Runnable action);
    }

    private final Layer layer;
    private final Predicate<Layer> connected;
    private final Timer timer;

    LayerReach(Layer layer, Predicate<Layer> connected, Timer timer) {
        this.connected = connected;
        this.layer = layer;
        this.timer = timer;
    }

    @Override
    public <A, B> ClientCall<A, B> interceptCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
        Way way = new Way();
        ClientCall<A, B> call = next.newCall(method, options.withStreamTracerFactory(way));
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<B> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                way.closed = true;
                                super.onClose(explained(status, way), trailers);
                            }
                        },
                        headers);
            }

            // A call is not thread-safe, so the timer starts only when the caller has finished with it.
            @Override
            public void halfClose() {
                super.halfClose();
                Duration timeout = options.getOption(CONNECT_TIMEOUT);
                if (timeout != null && way.isWaiting()) {
                    checkAfter(timeout);
                }
            }

            private void checkAfter(Duration timeout) {
                timer.afterMillis(timeout.toMillis(), () -> {
                    if (!way.isWaiting()) {
                        return;
                    }
                    if (connected.test(layer)) {
                        checkAfter(timeout);
                    } else {
                        cancel("no connection", away());
                    }
                });
            }
        };
    }

    private Status explained(Status status, Way way) {
        UnaryOperator<CallFailure> marked = failure -> way.sent ? failure.afterSending() : failure;
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED ->
                status.withCause(marked.apply(way.sent || connected.test(layer) ? busy("") : away()));
            case UNAVAILABLE -> status.withCause(marked.apply(way.answered ? busy(status.getDescription()) : away()));
            case UNIMPLEMENTED -> status.withCause(away());
            default -> status;
        };
    }

    /** @param sentence the layer's own, if it has said why */
    private CallFailure busy(@Nullable String sentence) {
        return CallFailure.busy(
                sentence == null || sentence.isBlank() ? "The " + layer.id() + " layer is busy; try again." : sentence);
    }

    private CallFailure away() {
        return CallFailure.away("The " + layer.id()
                + " layer does not answer; it is starting or has stopped. Try again, and check its log if"
                + " this continues.");
    }

    /** How far a call has come. */
    private static final class Way extends ClientStreamTracer.Factory {

        private volatile boolean sent;
        private volatile boolean answered;
        private volatile boolean closed;

        boolean isWaiting() {
            return !sent && !closed;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundHeaders() {
                    sent = true;
                }

                @Override
                public void inboundTrailers(Metadata trailers) {
                    answered = true;
                }
            };
        }
    }
}
