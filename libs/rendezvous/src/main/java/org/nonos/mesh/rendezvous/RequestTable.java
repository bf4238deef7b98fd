package org.nonos.mesh.rendezvous;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.rendezvous.ServiceRequest.Answer;

/**
 * The streams that a core has opened, each with its deadline and with what is expected on it. No continuation runs within the
 * call that names it, or after its stream was closed. Those who send requests bound their number.
 *
 * @param <E> the core's effects
 */
final class RequestTable<E> {

    static final long NEVER = Long.MAX_VALUE;

    private final Function<RequestEffect, E> asEffect;
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private long lastStream;

    /** No deadline is earlier. */
    private long dueMicros = NEVER;

    /** One request, and the stream that it went by. */
    final class Request {
        private final long stream;
        private final Continuation<RequestFailure, E> failed;
        private @Nullable Continuation<byte[], E> expected;
        private long untilMicros = NEVER;

        private Request(long stream, Continuation<RequestFailure, E> failed) {
            this.stream = stream;
            this.failed = failed;
        }

        long stream() {
            return stream;
        }

        /** Moves the deadline. */
        void until(long steadyMicros) {
            untilMicros = steadyMicros;
            dueMicros = Math.min(dueMicros, steadyMicros);
        }

        void sendFrame(byte[] frame, Effects<E> out) {
            out.add(asEffect.apply(new StreamEffect.SendFrame(stream, frame)));
        }

        void expectFrame(int maxBytes, Continuation<byte[], E> next, Effects<E> out) {
            expected = next;
            out.add(asEffect.apply(new StreamEffect.ReceiveFrame(stream, maxBytes)));
        }

        /** Any other answer fails the request. */
        void expectOk(Continuation<Request, E> next, Effects<E> out) {
            expected = (bytes, now, effects) -> {
                switch (Answer.of(bytes[0])) {
                    case OK -> next.resume(this, now, effects);
                    case REFUSED -> fail(RequestFailure.of("the node refused"), now, effects);
                    case NOT_FOUND ->
                        fail(new RequestFailure(EndReason.NO_SERVICE, "the node knows nothing of it"), now, effects);
                }
            };
            out.add(asEffect.apply(new StreamEffect.ReceiveAnswer(stream)));
        }

        void fail(RequestFailure failure, Clocks now, Effects<E> out) {
            if (isOpen()) {
                close(out);
                failed.resume(failure, now, out);
            }
        }

        boolean isOpen() {
            return requests.containsKey(stream);
        }

        /** Does nothing once it is over. */
        void close(Effects<E> out) {
            if (requests.remove(stream) != null) {
                out.add(asEffect.apply(new StreamEffect.Break(stream, EndReason.FAILED)));
            }
        }

        /** Forgets the stream and leaves it open; its number. */
        long release() {
            requests.remove(stream);
            return stream;
        }
    }

    RequestTable(Function<RequestEffect, E> asEffect) {
        this.asEffect = asEffect;
    }

    /**
     * @param accepted once the node has answered OK
     * @param failed at most once, before or after that; the stream is then over
     */
    Request send(
            StreamRoute route,
            ServiceRequest message,
            long untilMicros,
            Continuation<Request, E> accepted,
            Continuation<RequestFailure, E> failed,
            Clocks now,
            Effects<E> out) {
        Request request = new Request(++lastStream, failed);
        requests.put(request.stream, request);
        request.until(untilMicros);
        long patienceMillis = Math.max(0, Math.ceilDiv(untilMicros - now.steadyMicros(), 1_000));
        out.add(asEffect.apply(new RequestEffect.Open(request.stream, route, patienceMillis, purpose(message))));
        request.sendFrame(message.encode(), out);
        if (message instanceof ServiceRequest.Join) {
            // The reply and the first data follow at once. A point that refuses also ends the stream.
            request.expected = (_, then, effects) -> accepted.resume(request, then, effects);
            out.add(asEffect.apply(new StreamEffect.AssumeOk(request.stream)));
        } else {
            request.expectOk(accepted, out);
        }
        return request;
    }

    private static CircuitPurpose purpose(ServiceRequest message) {
        return switch (message) {
            case ServiceRequest.Publish _, ServiceRequest.Fetch _ -> CircuitPurpose.DIRECTORY;
            case ServiceRequest.Establish _ -> CircuitPurpose.SERVICE_INTRODUCTION;
            case ServiceRequest.Introduce _ -> CircuitPurpose.CLIENT_INTRODUCTION;
            case ServiceRequest.Await _ -> CircuitPurpose.CLIENT_RENDEZVOUS;
            case ServiceRequest.Join _ -> CircuitPurpose.SERVICE_RENDEZVOUS;
        };
    }

    void take(StreamEvent event, Clocks now, Effects<E> out) {
        Request request = requests.get(event.stream());
        if (request == null) {
            return;
        }
        switch (event) {
            case StreamEvent.Received received -> {
                Continuation<byte[], E> next = Objects.requireNonNull(request.expected, "nothing was to be received");
                request.expected = null;
                next.resume(received.bytes(), now, out);
            }
            case StreamEvent.Broken(long stream, EndReason reason, String sentence) -> {
                requests.remove(stream);
                request.failed.resume(new RequestFailure(reason, sentence), now, out);
            }
        }
    }

    void expire(Clocks now, Effects<E> out) {
        if (now.steadyMicros() < dueMicros) {
            return;
        }
        for (Request request : List.copyOf(requests.values())) {
            if (now.steadyMicros() >= request.untilMicros) {
                request.fail(RequestFailure.TIMEOUT, now, out);
            }
        }
        dueMicros = requests.values().stream()
                .mapToLong(request -> request.untilMicros)
                .min()
                .orElse(NEVER);
    }
}
