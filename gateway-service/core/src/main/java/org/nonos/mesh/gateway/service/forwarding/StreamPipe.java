package org.nonos.mesh.gateway.service.forwarding;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.CallStreamObserver;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.local.shared.StreamData;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.cell.RelayMessage;

/**
 * Joins a stream of a circuit with a local gRPC stream. Towards the circuit one local message is held until credit lets
 * all of it go, and only then is the next asked for. Towards the local reader no more waits than the stream's window.
 *
 * <p>All the pipe's work happens on the plane's thread, so the pipe needs no lock. The methods for the local end may be
 * called from any thread, and never wait.
 */
final class StreamPipe implements StreamSide {

    /** Pieces joined into one local message at most: 64 KiB. */
    private static final int JOIN_PIECES = 16;

    private static final byte[] NOTHING = {};

    private final long stream;
    private final ForwardingLoop loop;
    private final Local local;
    private final ArrayDeque<byte[]> toLocal = new ArrayDeque<>();
    private byte[] pending = NOTHING;
    private int pendingSent;
    private boolean pendingMessage;
    private boolean localFinished;
    private boolean finishSent;
    private int leave;
    private @Nullable EndReason heardEnd;
    private String heardDetail = "";
    private boolean endDelivered;
    private boolean over;

    /** The local end. Everything here is called on the plane's thread. */
    interface Local {
        CallStreamObserver<StreamData> observer();

        /** Asks for the next local message. */
        void requestNext();

        /** The circuit's end sends no more; failure is empty for an ordinary end. */
        void heardEnd(String failure);

        /** Says that the far end's bytes may be queued on a slow line. */
        default void lineSlow() {}

        /** Nothing more will happen. */
        void over(String failure);
    }

    StreamPipe(long stream, ForwardingLoop loop, Local local) {
        this.stream = stream;
        this.loop = loop;
        this.local = local;
    }

    @Override
    public void connected() {
        // Only leave to write matters.
    }

    @Override
    public void writable(int pieces) {
        leave += pieces;
        pumpOut();
    }

    /** A local message; the next one only after {@link Local#requestNext}. */
    void fromLocal(ByteString data, boolean last) {
        byte[] bytes = data.toByteArray();
        loop.execute(() -> take(bytes, last));
    }

    private void take(byte[] message, boolean last) {
        if (over || localFinished) {
            return;
        }
        pending = message;
        pendingSent = 0;
        pendingMessage = true;
        localFinished = last;
        pumpOut();
    }

    /** The local end is done. */
    void localDone() {
        loop.execute(() -> {
            localFinished = true;
            pumpOut();
        });
    }

    /** The local end broke off. */
    void localFailed(EndReason reason) {
        loop.execute(() -> {
            if (!over) {
                loop.submit(new ForwardingInput.StreamFinish(stream, reason));
                finish("");
            }
        });
    }

    /** The local end takes messages again. */
    void localReady() {
        loop.execute(this::pumpIn);
    }

    private void pumpOut() {
        while (!over && leave > 0 && pendingSent < pending.length) {
            int length = Math.min(RelayMessage.MAX_DATA_BYTES, pending.length - pendingSent);
            loop.submit(new ForwardingInput.StreamSend(stream, pending, pendingSent, length));
            pendingSent += length;
            leave--;
        }
        if (!over && pendingSent == pending.length) {
            if (localFinished && !finishSent) {
                finishSent = true;
                loop.submit(new ForwardingInput.StreamFinish(stream, EndReason.DONE));
                finishIfBothDone();
            } else if (pendingMessage && !localFinished) {
                pendingMessage = false;
                local.requestNext();
            }
        }
    }

    @Override
    public void data(byte[] data) {
        toLocal.add(data);
        if (toLocal.size() == 1) {
            // Behind the cells that came with this one: each local message wakes a thread.
            loop.execute(this::pumpIn);
        }
    }

    @Override
    public void lineSlow() {
        if (!over && heardEnd == null && local.observer().isReady()) {
            local.lineSlow();
        }
    }

    @Override
    public void ended(EndReason reason, String detail) {
        heardEnd = reason;
        heardDetail = detail;
        pumpIn();
    }

    private void pumpIn() {
        while (!over && !toLocal.isEmpty() && local.observer().isReady()) {
            ByteString joined = ByteString.EMPTY;
            int pieces = Math.min(JOIN_PIECES, toLocal.size());
            for (int i = 0; i < pieces; i++) {
                joined = joined.concat(UnsafeByteOperations.unsafeWrap(toLocal.remove()));
            }
            loop.submit(new ForwardingInput.StreamTaken(stream, pieces));
            local.observer().onNext(StreamData.newBuilder().setData(joined).build());
        }
        EndReason end = heardEnd;
        if (over || end == null) {
            return;
        }
        if (end != EndReason.DONE) {
            finish(heardDetail);
        } else if (toLocal.isEmpty() && !endDelivered) {
            endDelivered = true;
            local.heardEnd("");
            finishIfBothDone();
        }
    }

    private void finishIfBothDone() {
        if (endDelivered && finishSent) {
            finish("");
        }
    }

    private void finish(String failure) {
        over = true;
        toLocal.clear();
        pending = NOTHING;
        loop.unregister(stream);
        local.over(failure);
    }
}
