package org.nonos.mesh.gateway.service.expose;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.StreamEffect;
import org.nonos.mesh.rendezvous.StreamEvent;

/** The streams of one core, by the numbers that it knows them by. */
final class CoreStreams {

    private final Map<Long, CoreStream> streams = new ConcurrentHashMap<>();
    private final Consumer<StreamEvent> events;

    /** @param events goes to the core; called on any thread */
    CoreStreams(Consumer<StreamEvent> events) {
        this.events = events;
    }

    /** From now on the core may use it. */
    void add(long number, ByteStream stream) {
        streams.put(number, new CoreStream(stream, failure -> broken(number, failure)));
    }

    /** As {@link #add}, for one that is still to be opened. Does not block. */
    void open(long number, CoreStream.Opener opener) {
        // In one move: an opener that fails at once must find the entry that it removes.
        streams.computeIfAbsent(number, absent -> new CoreStream(opener, failure -> broken(number, failure)));
    }

    private void broken(long number, StreamFailure failure) {
        streams.remove(number);
        events.accept(new StreamEvent.Broken(number, failure.reason(), failure.sentence()));
    }

    /** Does not block. What is wanted of a stream that is over is left: the core hears of its end, or has heard. */
    void carryOut(StreamEffect effect) {
        long number = effect.stream();
        CoreStream stream = streams.get(number);
        if (stream == null) {
            return;
        }
        switch (effect) {
            case StreamEffect.Send(long ignored, byte[] bytes) -> stream.send(to -> to.write(bytes, 0, bytes.length));
            case StreamEffect.SendFrame(long ignored, byte[] bytes) -> stream.send(to -> to.sendFrame(bytes));
            case StreamEffect.ReceiveAnswer(long ignored) ->
                stream.receive(from -> received(number, from.exactly(1, Long.MAX_VALUE)));
            case StreamEffect.ReceiveFrame(long ignored, int maxBytes) ->
                stream.receive(from -> received(number, from.frame(maxBytes, Long.MAX_VALUE)));
            case StreamEffect.AssumeOk _ ->
                stream.send(to -> {
                    to.skipByteBeforeFrame();
                    received(number, new byte[] {ServiceRequest.Answer.OK.wireByte()});
                });
            case StreamEffect.Finish(long ignored) -> {
                streams.remove(number);
                stream.send(FramedStream::finish);
            }
            case StreamEffect.Break(long ignored, EndReason reason) -> {
                streams.remove(number);
                stream.breakOff(reason);
            }
        }
    }

    private void received(long number, byte[] bytes) {
        events.accept(new StreamEvent.Received(number, bytes));
    }

    /** Sends a frame; the future fails when it cannot go. */
    CompletableFuture<Void> sendFrame(long number, byte[] frame) {
        CoreStream stream = streams.get(number);
        return stream == null ? gone() : stream.send(to -> to.sendFrame(frame));
    }

    private static <T> CompletableFuture<T> gone() {
        return CompletableFuture.failedFuture(new StreamFailure(EndReason.FAILED, "the stream has gone"));
    }

    /** Gives the stream away, after all that was to be sent on it: the core's it is no more. */
    CompletableFuture<FramedStream> release(long number) {
        @Nullable CoreStream stream = streams.remove(number);
        if (stream == null) {
            return gone();
        }
        CompletableFuture<FramedStream> released = new CompletableFuture<>();
        stream.send(released::complete).whenComplete((done, failure) -> {
            if (failure != null) {
                released.completeExceptionally(failure);
            }
        });
        return released;
    }

    void close() {
        streams.values().forEach(stream -> stream.breakOff(EndReason.FAILED));
        streams.clear();
    }
}
