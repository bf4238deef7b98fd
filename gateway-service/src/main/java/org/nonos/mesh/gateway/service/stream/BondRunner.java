package org.nonos.mesh.gateway.service.stream;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.stream.BondedStream;
import org.nonos.mesh.gateway.stream.Slice;
import org.nonos.mesh.gateway.stream.StreamEffect;
import org.nonos.mesh.gateway.stream.StreamInput;
import org.nonos.mesh.gateway.stream.StreamMessage;
import org.nonos.mesh.onion.cell.EndReason;

/** Runs one {@link BondedStream} under its lock, on whichever thread brings an input, and carries out what it wants of its legs. */
final class BondRunner {
    /** For what is on its way when the stream is over, and for the other end to close its legs. */
    private static final long LINGER_MICROS = 5_000_000;

    private final BondedStream core;
    private final ReentrantLock lock;
    private final LocalDelivery delivery;
    private final Consumer<LegPumps.Vacancy> opener;
    private final LegPumps pumps = new LegPumps();
    private final long startedAtNanos = System.nanoTime();
    /** What the core is to be told once it has said all it had to say. */
    private final ArrayDeque<StreamInput> wentAtOnce = new ArrayDeque<>();

    private int lastLeg;
    private long overAtMicros = Long.MAX_VALUE;

    /** @param core whose time begins now */
    BondRunner(BondedStream core, ReentrantLock lock, LocalDelivery delivery, Consumer<LegPumps.Vacancy> opener) {
        this.core = core;
        this.lock = lock;
        this.delivery = delivery;
        this.opener = opener;
    }

    void lock() {
        lock.lock();
    }

    void unlock() {
        lock.unlock();
    }

    /** A leg that both ends agree on; it is let go when the stream is over meanwhile. */
    void attach(ByteStream leg, int legIndex) {
        LegPump pump = null;
        lock.lock();
        try {
            if (!delivery.isOver()) {
                int number = ++lastLeg;
                pump = new LegPump(number, legIndex, leg, this, lock.newCondition());
                pumps.add(pump);
                step(new StreamInput.LegUp(number, micros(leg.carrier().drainAtNanos())));
            }
        } finally {
            lock.unlock();
        }
        if (pump == null) {
            leg.fail(EndReason.FAILED);
        } else {
            pump.start();
        }
    }

    void tell(StreamInput input) {
        lock.lock();
        try {
            step(input);
        } finally {
            lock.unlock();
        }
    }

    /** Breaks the stream off, and drops what waits for the program. */
    void fail(EndReason reason) {
        lock.lock();
        try {
            delivery.failing();
            step(new StreamInput.Fail(reason));
        } finally {
            lock.unlock();
        }
    }

    void heard(int leg, List<StreamMessage> messages) {
        lock.lock();
        try {
            for (StreamMessage message : messages) {
                step(new StreamInput.Heard(leg, message));
            }
        } finally {
            lock.unlock();
        }
    }

    /** One of its two directions has ended. */
    void pumpEnded(LegPump pump, boolean broken) {
        lock.lock();
        try {
            if (broken) {
                pumps.drop(pump, EndReason.FAILED);
                step(new StreamInput.LegDown(pump.number));
            }
            pumps.directionEnded(pump);
        } finally {
            lock.unlock();
        }
    }

    /** False when nothing is left of the stream. */
    boolean tick() {
        lock.lock();
        try {
            if (delivery.lastWordIsOverdue()) {
                step(new StreamInput.Fail(EndReason.TIMEOUT));
            }
            step(new StreamInput.Tick());
            if (delivery.isOver() && micros(System.nanoTime()) - overAtMicros > LINGER_MICROS) {
                pumps.dropAll();
            }
            return !delivery.isOver() || !pumps.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #tell}, for who holds the lock. */
    void step(StreamInput input) {
        for (StreamInput next = input; next != null; next = wentAtOnce.poll()) {
            for (StreamEffect effect : core.step(next, micros(System.nanoTime()))) {
                carryOut(effect);
            }
        }
        if (delivery.awaitsRoom() && core.hasRoom()) {
            delivery.roomCame();
        }
    }

    private void carryOut(StreamEffect effect) {
        switch (effect) {
            case StreamEffect.ToLeg(int leg, byte[] message, int bytes) -> {
                if (pumps.give(leg, message, bytes)) {
                    wentAtOnce.add(new StreamInput.LegSent(leg, bytes));
                }
            }
            case StreamEffect.Deliver(Slice bytes) -> delivery.add(bytes);
            case StreamEffect.DeliverEnd() -> delivery.heardEnd();
            case StreamEffect.OpenLeg() -> opener.accept(pumps.vacancy());
            case StreamEffect.CloseLeg(int leg) -> pumps.close(leg);
            case StreamEffect.DropLeg(int leg) -> pumps.drop(leg, EndReason.TIMEOUT);
            case StreamEffect.Over _ -> {
                overAtMicros = micros(System.nanoTime());
                delivery.over();
            }
        }
    }

    private long micros(long nanos) {
        return nanos == Long.MAX_VALUE ? nanos : TimeUnit.NANOSECONDS.toMicros(nanos - startedAtNanos);
    }
}
