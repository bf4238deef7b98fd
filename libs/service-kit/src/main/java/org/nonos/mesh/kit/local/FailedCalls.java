package org.nonos.mesh.kit.local;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.protocol.layer.Layer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns failed local calls into a finding, because many callers go on with an empty or outdated list. It counts every message that
 * is too large, and every failure to read a list. A layer that is down or overloaded has findings of its own, so UNAVAILABLE does
 * not count. There is at most one entry for each method of the local API.
 */
public final class FailedCalls {

    /** Some lists are read rarely, so a failure is forgotten after this time even if no later call has succeeded. */
    static final Duration REMEMBERED = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(FailedCalls.class);
    private static final Set<Class<?>> LIST_REQUESTS = Set.of(Empty.class, RecordsRequest.class, PageRequest.class);
    private static final Set<Status.Code> FAULTS =
            Set.of(Status.Code.DEADLINE_EXCEEDED, Status.Code.INTERNAL, Status.Code.UNKNOWN);

    private final LongSupplier steadyNanos;
    private final Map<String, Failure> byMethod = new ConcurrentSkipListMap<>();

    private record Failure(String description, long atNanos) {}

    FailedCalls(LongSupplier steadyNanos) {
        this.steadyNanos = steadyNanos;
    }

    /** Returns whether gRPC has refused a message for its size. It uses the same code as the layers use for a full disk. */
    public static boolean isTooLarge(Status status) {
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                && String.valueOf(status.getDescription()).startsWith("gRPC message exceeds maximum size");
    }

    /** Returns the finding, unless every call that failed has since succeeded or been forgotten. */
    public Optional<Finding> finding() {
        long now = steadyNanos.getAsLong();
        byMethod.values().removeIf(failure -> now - failure.atNanos() >= REMEMBERED.toNanos());
        String all = byMethod.values().stream().map(Failure::description).collect(Collectors.joining("; "));
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.warning(
                                "GATEWAY-CALL-FAILED",
                                "A call between this node's layers has failed, so some lists may be incomplete or outdated: "
                                        + all + ".",
                                "Check the load of the machine and the log of that layer. The finding clears when the call succeeds."));
    }

    ClientInterceptor interceptor(Layer layer) {
        return new ClientInterceptor() {
            @Override
            public <A, B> ClientCall<A, B> interceptCall(
                    MethodDescriptor<A, B> method, CallOptions options, Channel next) {
                return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(Listener<B> listener, Metadata headers) {
                        super.start(
                                new SimpleForwardingClientCallListener<>(listener) {
                                    @Override
                                    public void onClose(Status status, Metadata trailers) {
                                        ended(layer, method, status);
                                        super.onClose(status, trailers);
                                    }
                                },
                                headers);
                    }
                };
            }
        };
    }

    void ended(Layer layer, MethodDescriptor<?, ?> method, Status status) {
        if (status.isOk()) {
            byMethod.remove(method.getFullMethodName());
        } else if (isTooLarge(status) || (FAULTS.contains(status.getCode()) && readsList(method))) {
            String description = method.getBareMethodName() + " of the " + layer.id() + " layer " + outcome(status);
            if (byMethod.put(method.getFullMethodName(), new Failure(description, steadyNanos.getAsLong())) == null) {
                LOG.warn("the local call {}", description);
            }
        }
    }

    /** A watch is left out, because it is opened again after every break, and so is Status, whose failure has its own findings. */
    private static boolean readsList(MethodDescriptor<?, ?> method) {
        String name = String.valueOf(method.getBareMethodName());
        return !name.equals("Status")
                && !name.startsWith("Watch")
                && method.getRequestMarshaller() instanceof MethodDescriptor.ReflectableMarshaller<?> request
                && LIST_REQUESTS.contains(request.getMessageClass());
    }

    private static String outcome(Status status) {
        if (isTooLarge(status)) {
            return "had a message that was too large";
        }
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED ? "timed out" : "ended with an internal error";
    }
}
