package org.nonos.mesh.gateway.service.forwarding;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.cell.RelayMessage;

/**
 * One end of a stream of a circuit, for code that blocks, or for a receiver that is told. What arrives waits here until it
 * is read, never more than the stream's window; what is written waits for the plane's leave.
 */
public final class MeshStream implements StreamSide, ByteStream {

    /** Pieces handed to a reader at once: 64 KiB. */
    private static final int JOIN_PIECES = 16;

    private final long number;
    private final ForwardingLoop loop;
    private final Carrier carrier;
    private final Consumer<EndReason> whenOver;
    private final ArrayDeque<byte[]> arrived = new ArrayDeque<>();

    /** Keeps writes whole. They wake the plane without this stream's monitor, for which its thread would then wait. */
    private final Object writing = new Object();
    /** Set on the plane's thread, so that nothing overtakes what arrived before it. */
    private @Nullable Receiver receiver;

    private volatile Runnable whenSilent = () -> {};
    private @Nullable Runnable whenDraining;
    private boolean draining;
    private int leave;
    private int waiters;
    private boolean connected;
    private @Nullable EndReason heardEnd;
    private String heardDetail = "";
    private boolean finishSent;
    private boolean over;

    private MeshStream(long number, ForwardingLoop loop, Carrier carrier, Consumer<EndReason> whenOver) {
        this.number = number;
        this.loop = loop;
        this.carrier = carrier;
        this.whenOver = whenOver;
    }

    /** Someone opened it at the far end. */
    static MeshStream served(long number, ForwardingLoop loop) {
        MeshStream stream = new MeshStream(number, loop, Carrier.UNKNOWN, reason -> {});
        stream.connected = true;
        return stream;
    }

    /** @param whenOver gets how it ended, once, when nothing more will happen on the stream; it must not block */
    static MeshStream open(
            ForwardingLoop loop,
            long handle,
            String service,
            boolean replaceable,
            Carrier carrier,
            Consumer<EndReason> whenOver) {
        long number = loop.newStream();
        MeshStream stream = new MeshStream(number, loop, carrier, whenOver);
        loop.register(number, stream);
        loop.submit(new ForwardingInput.OpenStream(number, handle, service, replaceable));
        return stream;
    }

    @Override
    public Carrier carrier() {
        return carrier;
    }

    void onSilence(Runnable listener) {
        whenSilent = listener;
    }

    @Override
    public void markSilent() {
        whenSilent.run();
    }

    @Override
    public synchronized void onDrain(Runnable listener) {
        whenDraining = listener;
        tellOfDrain();
    }

    @Override
    public synchronized void draining() {
        carrier.drainNow();
        draining = true;
        tellOfDrain();
    }

    private void tellOfDrain() {
        if (draining && whenDraining != null) {
            Thread.ofVirtual().name("mesh-gateway-drain").start(whenDraining);
        }
    }

    @Override
    public synchronized void connected() {
        connected = true;
        notifyAll();
    }

    @Override
    public void writable(int pieces) {
        Receiver to;
        synchronized (this) {
            if (leave == 0) {
                notifyAfterBatch();
            }
            leave += pieces;
            to = receiver;
        }
        if (to != null) {
            to.room();
        }
    }

    @Override
    public void data(byte[] data) {
        Receiver to;
        synchronized (this) {
            if (over) {
                return;
            }
            to = receiver;
            if (to == null) {
                if (arrived.isEmpty()) {
                    notifyAfterBatch();
                }
                arrived.add(data);
            }
        }
        if (to != null) {
            pass(data, to);
        }
    }

    /** Waking a thread costs more than a cell does, so the plane first takes the other cells that it has. */
    private void notifyAfterBatch() {
        if (waiters > 0) {
            loop.execute(this::notifyWaiters);
        }
    }

    private synchronized void notifyWaiters() {
        notifyAll();
    }

    private void pass(byte[] data, Receiver to) {
        loop.submit(new ForwardingInput.StreamTaken(number, 1));
        to.data(data);
    }

    @Override
    public void ended(EndReason reason, String detail) {
        Receiver to;
        synchronized (this) {
            heardEnd = reason;
            heardDetail = detail;
            if (reason != EndReason.DONE || finishSent) {
                end();
            }
            to = receiver;
            notifyAll();
        }
        if (to != null) {
            to.ended(reason != EndReason.DONE);
        }
    }

    @Override
    public boolean deliverTo(Receiver to, byte[] before) {
        loop.execute(() -> begin(to, before));
        return true;
    }

    private void begin(Receiver to, byte[] before) {
        List<byte[]> waiting;
        EndReason end;
        synchronized (this) {
            receiver = to;
            waiting = List.copyOf(arrived);
            arrived.clear();
            end = heardEnd;
        }
        if (before.length > 0) {
            to.data(before);
        }
        waiting.forEach(piece -> pass(piece, to));
        if (end != null) {
            to.ended(end != EndReason.DONE);
        }
        to.room();
    }

    synchronized void awaitConnected(long deadlineNanos) throws StreamFailure {
        while (!connected) {
            refuseWhenBroken();
            await(deadlineNanos);
        }
    }

    @Override
    public byte[] read(long deadlineNanos) throws StreamFailure {
        List<byte[]> pieces = takePieces(deadlineNanos);
        if (!pieces.isEmpty()) {
            loop.submit(new ForwardingInput.StreamTaken(number, pieces.size()));
        }
        if (pieces.size() == 1) {
            return pieces.getFirst();
        }
        ByteBuffer joined = ByteBuffer.allocate(
                pieces.stream().mapToInt(piece -> piece.length).sum());
        pieces.forEach(joined::put);
        return joined.array();
    }

    /** None at the end of the stream. */
    private synchronized List<byte[]> takePieces(long deadlineNanos) throws StreamFailure {
        while (arrived.isEmpty() && heardEnd != EndReason.DONE) {
            refuseWhenBroken();
            await(deadlineNanos);
        }
        List<byte[]> pieces = new ArrayList<>();
        while (pieces.size() < JOIN_PIECES && !arrived.isEmpty()) {
            pieces.add(arrived.remove());
        }
        return pieces;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws StreamFailure {
        synchronized (writing) {
            int end = offset + length;
            for (int at = offset; at < end; ) {
                List<ForwardingInput> pieces = new ArrayList<>();
                for (int left = takeLeave(Math.ceilDiv(end - at, RelayMessage.MAX_DATA_BYTES)); left > 0; left--) {
                    byte[] piece = Arrays.copyOfRange(bytes, at, pieceEnd(at, end));
                    pieces.add(new ForwardingInput.StreamSend(number, piece, 0, piece.length));
                    at += piece.length;
                }
                loop.submitAll(pieces);
            }
        }
    }

    private synchronized int takeLeave(int wanted) throws StreamFailure {
        while (leave == 0) {
            refuseWhenBroken();
            await(Long.MAX_VALUE);
        }
        refuseWhenBroken();
        int taken = Math.min(leave, wanted);
        leave -= taken;
        return taken;
    }

    @Override
    public synchronized int writeSome(byte[] bytes, int offset, int length) {
        boolean broken = over || heardEnd != null && heardEnd != EndReason.DONE;
        int end = offset + length;
        int at = offset;
        while (!broken && leave > 0 && at < end) {
            int next = pieceEnd(at, end);
            loop.submit(new ForwardingInput.StreamSend(number, bytes, at, next - at));
            leave--;
            at = next;
        }
        return at - offset;
    }

    private static int pieceEnd(int at, int end) {
        return Math.min(end, at + RelayMessage.MAX_DATA_BYTES);
    }

    @Override
    public synchronized void finish() {
        if (!over && !finishSent) {
            finishSent = true;
            loop.submit(new ForwardingInput.StreamFinish(number, EndReason.DONE));
            if (heardEnd != null) {
                end();
            }
        }
    }

    @Override
    public synchronized void fail(EndReason reason) {
        if (!over) {
            heardEnd = heardEnd == null || heardEnd == EndReason.DONE ? reason : heardEnd;
            loop.submit(new ForwardingInput.StreamFinish(number, reason));
            arrived.clear();
            end();
            notifyAll();
        }
    }

    private void end() {
        if (!over) {
            over = true;
            loop.unregister(number);
            whenOver.accept(heardEnd == null ? EndReason.DONE : heardEnd);
        }
    }

    private void refuseWhenBroken() throws StreamFailure {
        EndReason reason = heardEnd;
        if (reason != null && reason != EndReason.DONE) {
            throw new StreamFailure(reason, heardDetail.isEmpty() ? "the stream was aborted" : heardDetail);
        }
    }

    /** Every caller asks again in a loop. */
    @SuppressWarnings("WaitNotInLoop")
    private void await(long deadlineNanos) throws StreamFailure {
        waiters++;
        try {
            if (deadlineNanos == Long.MAX_VALUE) {
                wait();
                return;
            }
            long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (left <= 0) {
                throw new StreamFailure(EndReason.TIMEOUT, "the remote node did not answer in time");
            }
            wait(left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StreamFailure(EndReason.FAILED, "this node is stopping");
        } finally {
            waiters--;
        }
    }
}
