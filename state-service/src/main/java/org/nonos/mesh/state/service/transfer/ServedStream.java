package org.nonos.mesh.state.service.transfer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.nonos.mesh.local.shared.StreamData;
import org.nonos.mesh.protocol.retry.DrainTime;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.MessageFraming;
import org.nonos.mesh.state.message.StreamCodec;

/**
 * One stream that a far node opened to this one. Its requests go to the core on the thread that brings them, which never
 * waits here. A thread runs for the stream only while answers are read from the disk. Few requests may be unanswered, and
 * nothing more is read while they are. A slow reader therefore slows only itself, and is cut off after the idle time.
 */
final class ServedStream implements StreamObserver<StreamData> {

    private static final int UNANSWERED = 16;

    /** Answers that wait together go to the gateway as one message, and so share their cells. */
    private static final int SHARDS_TOGETHER = 4;

    private final ServerCallStreamObserver<StreamData> out;
    private final ServedStreams owner;
    private final long number;
    private final StreamInputs inputs;
    private final MessageFraming framing = new MessageFraming();
    private volatile long activeAtMillis = nowMillis();
    private volatile boolean over;

    // The stream's lock guards the fields below. It is never held while gRPC may call back.

    /** Holds requests of at most one message from the gateway. */
    private final ArrayDeque<byte[]> requests = new ArrayDeque<>();

    private final ArrayDeque<Answer> answers = new ArrayDeque<>();
    private final DrainTime drain;
    private int unanswered;
    private boolean awaitsMessage = true;
    private boolean heardEnd;
    private boolean sending;

    /** @param pieces makes the answer, which happens only when the answer can go */
    record Answer(Supplier<List<byte[]>> pieces, boolean readsDisk) {}

    ServedStream(
            ServedStreams owner,
            long number,
            ServerCallStreamObserver<StreamData> out,
            StreamInputs inputs,
            long idleMillis) {
        this.drain = new DrainTime(idleMillis, UNANSWERED * StreamCodec.MAX_BYTES);
        this.owner = owner;
        this.number = number;
        this.out = out;
        this.inputs = inputs;
    }

    void start() {
        out.disableAutoRequest();
        out.setOnReadyHandler(this::flush);
        out.setOnCancelHandler(this::stop);
        out.request(1);
    }

    long number() {
        return number;
    }

    @Override
    public void onNext(StreamData message) {
        activeAtMillis = nowMillis();
        switch (framing.add(message.getData().asReadOnlyByteBufferList())) {
            case Decoded.Refused<List<byte[]>>(String code, String _) -> {
                owner.refused(code);
                finish("");
            }
            case Decoded.Ok<List<byte[]>>(List<byte[]> complete) -> {
                synchronized (this) {
                    requests.addAll(complete);
                    awaitsMessage = false;
                    heardEnd |= message.getLast();
                }
                advance();
            }
        }
    }

    @Override
    public void onError(Throwable error) {
        stop();
    }

    @Override
    public void onCompleted() {
        synchronized (this) {
            heardEnd = true;
        }
        advance();
    }

    /** Passes on the requests that have room. What was asked for before the stream's end is still answered. */
    private void advance() {
        boolean wantsMessage;
        boolean done;
        synchronized (this) {
            for (; !over && unanswered < UNANSWERED && !requests.isEmpty(); unanswered++) {
                inputs.add(new StateInput.ServeRequest(number, requests.remove()));
            }
            wantsMessage = !over && !heardEnd && !awaitsMessage && requests.isEmpty();
            awaitsMessage |= wantsMessage;
            done = heardEnd && unanswered == 0;
        }
        if (wantsMessage) {
            out.request(1);
        } else if (done) {
            finish("");
        }
    }

    /** Takes the answer to the next request that has none. The answer goes with the next {@link #flush}. */
    synchronized void answer(Answer answer) {
        answers.add(answer);
    }

    /** Sends the waiting answers if the gateway takes them. */
    void flush() {
        List<Answer> first;
        synchronized (this) {
            if (sending) {
                return;
            }
            first = nextAnswers();
        }
        sendFrom(first, false);
    }

    private synchronized List<Answer> nextAnswers() {
        List<Answer> together = new ArrayList<>();
        if (!over && !answers.isEmpty() && out.isReady()) {
            int shards = 0;
            while (!answers.isEmpty()
                    && (shards < SHARDS_TOGETHER || !answers.element().readsDisk())) {
                together.add(answers.remove());
                shards += together.getLast().readsDisk() ? 1 : 0;
            }
        }
        sending = !together.isEmpty();
        return together;
    }

    private void sendFrom(List<Answer> first, boolean mayBlock) {
        try {
            for (List<Answer> together = first; !together.isEmpty(); together = nextAnswers()) {
                if (!mayBlock && together.stream().anyMatch(Answer::readsDisk)) {
                    List<Answer> fromDisk = together;
                    Thread.startVirtualThread(() -> sendFrom(fromDisk, true));
                    return;
                }
                send(together);
            }
        } catch (RuntimeException e) {
            finish("the state layer failed to answer");
        }
    }

    private void send(List<Answer> together) {
        List<ByteString> framed = new ArrayList<>();
        for (Answer answer : together) {
            for (byte[] piece : MessageFraming.frame(answer.pieces().get())) {
                framed.add(UnsafeByteOperations.unsafeWrap(piece));
            }
        }
        synchronized (out) {
            if (!over) {
                out.onNext(StreamData.newBuilder()
                        .setData(ByteString.copyFrom(framed))
                        .build());
            }
        }
        activeAtMillis = nowMillis();
        synchronized (this) {
            drain.wrote(framed.stream().mapToInt(ByteString::size).sum(), activeAtMillis);
            unanswered -= together.size();
        }
        advance();
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private synchronized long idleAtMillis() {
        return drain.deadlineMillis(activeAtMillis);
    }

    /** Ends the stream if nothing has come or gone for the idle time, which begins when a slow reader can have had its answers. */
    void closeIfIdle() {
        if (nowMillis() < idleAtMillis()) {
            return;
        }
        if (isHeldUpByReader()) {
            owner.refused("slow-reader");
            finish("answers were not taken for too long");
        } else {
            finish("the stream was idle for too long");
        }
    }

    private synchronized boolean isHeldUpByReader() {
        return !answers.isEmpty() && !sending;
    }

    void finish(String failure) {
        try {
            synchronized (out) {
                if (!over) {
                    over = true;
                    close(failure);
                }
            }
        } finally {
            stop();
        }
    }

    private void close(String failure) {
        if (failure.isEmpty()) {
            out.onNext(StreamData.newBuilder().setLast(true).build());
            out.onCompleted();
        } else {
            out.onError(Status.DEADLINE_EXCEEDED.withDescription(failure).asRuntimeException());
        }
    }

    private synchronized void stop() {
        over = true;
        if (owner.forget(this)) {
            inputs.add(new StateInput.ServeEnded(number));
        }
    }
}
