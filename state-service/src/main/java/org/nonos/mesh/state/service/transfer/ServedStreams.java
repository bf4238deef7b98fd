package org.nonos.mesh.state.service.transfer;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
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

    private final CoreInbox inbox;
    private final StateMetrics metrics;
    private final Refusals refusals;
    private final Semaphore places;
    private final long idleMillis;
    private final Map<Long, ServedStream> streams = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();
    private final ShardSource shards;

    /** Holds the streams that have got answers since the last {@link #flush}. Only the core's thread uses the set. */
    private final Set<ServedStream> answered = new HashSet<>();

    public ServedStreams(
            ShardSource shards,
            CoreInbox inbox,
            StateMetrics metrics,
            Refusals refusals,
            int maxStreams,
            long idleMillis) {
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
                this,
                last.incrementAndGet(),
                (ServerCallStreamObserver<StreamData>) responses,
                new StreamInputs(inbox),
                idleMillis);
        streams.put(stream.number(), stream);
        stream.start();
        return stream;
    }

    /** One sweep serves all streams, so that none needs a timer of its own. */
    public void closeIdle() {
        streams.values().forEach(ServedStream::closeIfIdle);
    }

    public void closeAll() {
        streams.values().forEach(stream -> stream.finish("the node is starting anew"));
    }

    void refused(String code) {
        refusals.count(code);
    }

    /** Frees the stream's place, and returns false if that has happened before. */
    boolean forget(ServedStream stream) {
        boolean known = streams.remove(stream.number()) != null;
        if (known) {
            places.release();
        }
        return known;
    }

    public int open() {
        return streams.size();
    }

    public void reply(StateEffect.ServeReply effect) {
        with(effect.stream(), false, () -> List.of(effect.message()));
    }

    public void shard(StateEffect.ServeShard wanted) {
        with(wanted.stream(), true, () -> {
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
                true,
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

    private void with(long number, boolean readsDisk, Supplier<List<byte[]>> answer) {
        ServedStream stream = streams.get(number);
        if (stream != null) {
            stream.answer(new ServedStream.Answer(answer, readsDisk));
            answered.add(stream);
        }
    }

    /** Sends the answers that the core has decided on since the last call, those of one stream together. */
    public void flush() {
        answered.forEach(ServedStream::flush);
        answered.clear();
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
