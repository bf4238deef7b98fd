package org.nonos.mesh.state.service.transfer;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.local.shared.StreamData;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.ShardSource;

/**
 * The streams that far nodes have opened to this one. Who they are is unknown; no log line tells anything of a stream.
 */
public final class ServedStreams {

    private final Inbox inbox;
    private final StateMetrics metrics;
    private final Refusals refusals;
    private final Semaphore places;
    private final long idleMillis;
    private final Map<Long, ServedStream> streams = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();
    private final ShardSource shards;

    /** Where inputs go. */
    public interface Inbox {
        /** Waits for room; false where there was none. */
        boolean tell(StateInput input);
    }

    public ServedStreams(
            ShardSource shards, Inbox inbox, StateMetrics metrics, Refusals refusals, int maxStreams, long idleMillis) {
        this.inbox = inbox;
        this.metrics = metrics;
        this.refusals = refusals;
        this.places = new Semaphore(maxStreams);
        this.idleMillis = idleMillis;
        this.shards = shards;
    }

    public StreamObserver<StreamData> open(StreamObserver<StreamData> responses) {
        if (!places.tryAcquire()) {
            refusals.count("too-many-streams");
            responses.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("This node has reached its limit of streams that it serves.")
                    .asRuntimeException());
            return new Deaf();
        }
        ServedStream stream = new ServedStream(
                this, last.incrementAndGet(), (ServerCallStreamObserver<StreamData>) responses, idleMillis);
        streams.put(stream.number(), stream);
        Thread.ofVirtual().name("mesh-state-serve-" + stream.number()).start(stream);
        Thread.ofVirtual().name("mesh-state-answer-" + stream.number()).start(stream::sendAnswers);
        return stream;
    }

    boolean request(long stream, byte[] message) {
        return inbox.tell(new StateInput.ServeRequest(stream, message));
    }

    boolean idleTooLong(long sinceNanos, long millis) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) >= millis;
    }

    void refused(String code) {
        refusals.count(code);
    }

    void ended(ServedStream stream) {
        if (streams.remove(stream.number()) != null) {
            places.release();
            inbox.tell(new StateInput.ServeEnded(stream.number()));
        }
    }

    public int open() {
        return streams.size();
    }

    public void reply(StateEffect.ServeReply effect) {
        with(effect.stream(), () -> List.of(effect.message()));
    }

    public void shard(StateEffect.ServeShard wanted) {
        with(wanted.stream(), () -> {
            Optional<StreamMessage> read =
                    orReport(wanted.capsuleId(), wanted.generation(), () -> shards.shard(wanted));
            if (read.orElse(null) instanceof StreamMessage.Shard shard) {
                metrics.served(shard.content().length, wanted.path().isPresent());
            }
            return encode(wanted.request(), read);
        });
    }

    public void index(StateEffect.ServeIndex wanted) {
        with(
                wanted.stream(),
                () -> encode(wanted.request(), orReport(wanted.capsuleId(), 0, () -> shards.index(wanted))));
    }

    private static List<byte[]> encode(int request, Optional<StreamMessage> read) {
        StreamMessage answer = read.orElseGet(() -> new StreamMessage.Refused(request, StreamMessage.Refusal.NOT_HELD));
        return StreamCodec.encodeInPieces(answer);
    }

    /** A chunk that should be here; when it is missing or damaged the core hears of it. */
    public Optional<byte[]> chunk(Bytes32 capsuleId, ShardLayout layout, int index) {
        return orReport(capsuleId, index, () -> shards.chunk(capsuleId, layout, index));
    }

    private <T> Optional<T> orReport(Bytes32 capsuleId, int index, ShardSource.Reading<T> reading) {
        Optional<T> read;
        try {
            read = reading.read();
        } catch (IOException e) {
            read = Optional.empty();
        }
        if (read.isEmpty()) {
            inbox.tell(new StateInput.ChunkDamaged(capsuleId, index));
        }
        return read;
    }

    private void with(long number, Supplier<List<byte[]>> answer) {
        ServedStream stream = streams.get(number);
        if (stream != null) {
            stream.answer(answer);
        }
    }

    /** Hears nothing more of a stream that was refused. */
    private static final class Deaf implements StreamObserver<StreamData> {
        @Override
        public void onNext(StreamData value) {}

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }
}
