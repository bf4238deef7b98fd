package org.nonos.mesh.gateway.service.stream;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.stream.BondInput;
import org.nonos.mesh.gateway.stream.BondMessage;
import org.nonos.mesh.gateway.stream.MessageReader;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Moves one leg's messages: on the plane's thread where the leg tells what happens on it, else on two virtual threads that
 * wait, so that a leg that takes nothing holds up itself only. Fields are guarded by the lock of the stream's end.
 */
final class LegPump implements ByteStream.Receiver {

    final int number;
    final int legIndex;
    final ByteStream leg;
    private final BondRunner runner;
    private final Condition ready;
    private final MessageReader reader = new MessageReader();
    private final ArrayDeque<Outgoing> queue = new ArrayDeque<>();
    /** The leg tells: there are no threads. */
    private boolean told;
    /** A message is on its way from the queue to the circuit. */
    private boolean writing;

    private boolean closing;
    private boolean closed;
    private boolean dropped;
    private int running = 2;

    private static final class Outgoing {
        final byte[] message;
        final int bytes;
        int gone;

        Outgoing(byte[] message, int bytes, int gone) {
            this.message = message;
            this.bytes = bytes;
            this.gone = gone;
        }
    }

    LegPump(int number, int legIndex, ByteStream leg, BondRunner runner, Condition ready) {
        this.number = number;
        this.legIndex = legIndex;
        this.leg = leg;
        this.runner = runner;
        this.ready = ready;
    }

    void start() {
        leg.onDrain(() -> runner.legDrains(this));
        runner.lock();
        try {
            told = leg.deliverTo(this, new byte[0]);
        } finally {
            runner.unlock();
        }
        if (!told) {
            Thread.ofVirtual().name("mesh-gateway-leg-out").start(this::write);
            Thread.ofVirtual().name("mesh-gateway-leg-in").start(this::read);
        }
    }

    /** True when all of it went at once. */
    boolean give(byte[] message, int bytes) {
        boolean next = queue.isEmpty() && !writing && !closing && !dropped;
        int gone = next ? leg.writeSome(message, 0, bytes) : 0;
        if (gone == bytes) {
            return true;
        }
        queue.add(new Outgoing(message, bytes, gone));
        ready.signal();
        return false;
    }

    /** Ends this end's direction once all is out. */
    void close() {
        closing = true;
        ready.signal();
        finishWhenEmpty();
    }

    private void finishWhenEmpty() {
        if (told && closing && !closed && queue.isEmpty()) {
            closed = true;
            leg.finish();
            runner.pumpEnded(this, false);
        }
    }

    boolean closing() {
        return closing || dropped;
    }

    /**
     * True when nothing more will be heard of it.
     *
     * @param reason with TIMEOUT nothing new is tried on its circuit
     */
    boolean drop(EndReason reason) {
        dropped = true;
        queue.clear();
        ready.signal();
        leg.fail(reason);
        return told;
    }

    /** True when both directions have ended. */
    boolean oneEnded() {
        return --running == 0;
    }

    // Where the leg tells

    @Override
    public void data(byte[] bytes) {
        take(bytes);
    }

    @Override
    public void room() {
        runner.lock();
        try {
            for (Outgoing next = queue.peek(); next != null; next = queue.peek()) {
                next.gone += leg.writeSome(next.message, next.gone, next.bytes - next.gone);
                if (next.gone < next.bytes) {
                    return;
                }
                queue.remove();
                runner.tell(new BondInput.LegSent(number, next.bytes));
            }
            finishWhenEmpty();
        } finally {
            runner.unlock();
        }
    }

    @Override
    public void ended(boolean broken) {
        if (!broken) {
            runner.tell(new BondInput.LegEnded(number));
        }
        runner.pumpEnded(this, broken);
    }

    // Where it is waited for

    private void write() {
        try {
            for (Outgoing next = next(); next != null; next = next()) {
                leg.write(next.message, next.gone, next.bytes - next.gone);
                runner.tell(new BondInput.LegSent(number, next.bytes));
            }
            leg.finish();
            runner.pumpEnded(this, false);
        } catch (StreamFailure e) {
            runner.pumpEnded(this, true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            runner.pumpEnded(this, true);
        }
    }

    private @Nullable Outgoing next() throws InterruptedException {
        runner.lock();
        try {
            writing = false;
            while (queue.isEmpty() && !closing && !dropped) {
                ready.await();
            }
            writing = !queue.isEmpty();
            return queue.poll();
        } finally {
            runner.unlock();
        }
    }

    private void read() {
        try {
            for (byte[] chunk = leg.read(Long.MAX_VALUE); chunk.length > 0; chunk = leg.read(Long.MAX_VALUE)) {
                take(chunk);
            }
            runner.tell(new BondInput.LegEnded(number));
            runner.pumpEnded(this, false);
        } catch (StreamFailure e) {
            runner.pumpEnded(this, true);
        }
    }

    private void take(byte[] chunk) {
        if (reader.read(chunk) instanceof Decoded.Ok<List<BondMessage>>(List<BondMessage> messages)) {
            runner.heard(number, messages);
        } else {
            runner.fail(EndReason.PROTOCOL);
        }
    }
}
