package org.nonos.mesh.gateway.service.stream;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.stream.BondInput;
import org.nonos.mesh.gateway.stream.BondedStream;
import org.nonos.mesh.gateway.stream.Slice;
import org.nonos.mesh.gateway.stream.StreamLimits;
import org.nonos.mesh.gateway.stream.StreamTally;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * This node's end of a bonded stream. Nothing here blocks: whoever carries its bytes to and from the local program is told
 * when there is something to do.
 */
public final class StreamEnd {

    private final ReentrantLock lock = new ReentrantLock();
    private final BondedStream core;
    private final LocalDelivery delivery;
    private final BondRunner runner;
    private final int windowBytes;

    enum Outcome {
        /** More may come. */
        OPEN,
        /** The other end sends no more; it may still read. */
        ENDED,
        /** The other end sends no more, and reads no more. */
        OVER,
        /** The other end had not said all. */
        BROKEN
    }

    /** Brings a leg, on a thread of its own; the serving end has none. */
    interface Opener {
        void open(StreamEnd end, int legIndex, Set<NodeId> avoid);

        /** See {@link LegSource#prefer}. */
        default void prefer(int legIndex) {}
    }

    /** @param whenOver runs once, under the lock; it must not block */
    StreamEnd(@Nullable Opener opener, StreamLimits limits, int windowBytes, StreamTally tally, Runnable whenOver) {
        this.core = new BondedStream(opener != null, limits, windowBytes, tally, 0);
        this.windowBytes = windowBytes;
        this.delivery = new LocalDelivery(whenOver);
        this.runner = new BondRunner(
                core,
                lock,
                delivery,
                vacancy -> Objects.requireNonNull(opener).open(this, vacancy.legIndex(), vacancy.avoid()),
                legIndex -> Objects.requireNonNull(opener).prefer(legIndex));
    }

    // The local program

    /** @param told of every change, on any thread and under the lock: it must neither block nor call back from there */
    void tell(Runnable told) {
        lock.lock();
        try {
            delivery.onChange(told);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Sends; the buffer begins with room for a segment's head, and is the stream's from then on. False when no more may be
     * sent before {@link #hasRoom}; what little is sent all the same still goes.
     */
    boolean send(byte[] buffer, int bytes) {
        lock.lock();
        try {
            runner.step(new BondInput.Send(buffer, bytes));
            boolean roomLeft = core.hasRoom();
            delivery.sent(roomLeft);
            return roomLeft;
        } finally {
            lock.unlock();
        }
    }

    boolean hasRoom() {
        lock.lock();
        try {
            return core.hasRoom();
        } finally {
            lock.unlock();
        }
    }

    /** This end sends no more. */
    void finish() {
        lock.lock();
        try {
            delivery.finished();
            runner.step(new BondInput.Finish());
        } finally {
            lock.unlock();
        }
    }

    /** The next bytes; null when none wait. Each is answered by {@link #taken}. */
    @Nullable
    Slice poll() {
        lock.lock();
        try {
            return delivery.poll();
        } finally {
            lock.unlock();
        }
    }

    /** What the local program has to be told once nothing waits for it. */
    Outcome outcome() {
        lock.lock();
        try {
            return delivery.outcome();
        } finally {
            lock.unlock();
        }
    }

    void taken(int bytes) {
        runner.tell(new BondInput.Taken(bytes));
    }

    /** Ends both directions. Does nothing once the stream is over. */
    public void fail(EndReason reason) {
        runner.fail(reason);
    }

    // Who keeps the stream

    void attach(ByteStream leg, int legIndex) {
        runner.attach(leg, legIndex);
    }

    /** @param unknown the other end knows nothing of the stream */
    void legRefused(boolean unknown) {
        runner.tell(new BondInput.LegRefused(unknown));
    }

    /** False when nothing is left of it. */
    boolean tick() {
        return runner.tick();
    }

    int legs() {
        lock.lock();
        try {
            return core.legs();
        } finally {
            lock.unlock();
        }
    }

    long heldBytes() {
        lock.lock();
        try {
            return core.heldBytes();
        } finally {
            lock.unlock();
        }
    }

    int windowBytes() {
        return windowBytes;
    }
}
