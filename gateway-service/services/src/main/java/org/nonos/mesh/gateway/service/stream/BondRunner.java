package org.nonos.mesh.gateway.service.stream;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.stream.BondEffect;
import org.nonos.mesh.gateway.stream.BondInput;
import org.nonos.mesh.gateway.stream.BondMessage;
import org.nonos.mesh.gateway.stream.BondedStream;
import org.nonos.mesh.gateway.stream.Slice;
import org.nonos.mesh.gateway.stream.StreamLimits;
import org.nonos.mesh.onion.cell.EndReason;

/** Runs one {@link BondedStream} under its lock, on whichever thread brings an input, and carries out what it wants of its legs. */
final class BondRunner {
    /** For what is on its way when the stream is over, and for the other end to close its legs. */
    private static final long LINGER_MICROS = 5_000_000;

    private final BondedStream core;
    private final ReentrantLock lock;
    private final LocalDelivery delivery;
    private final Consumer<LegPumps.Vacancy> opener;
    private final Consumer<Integer> preferred;
    private final LegPumps pumps = new LegPumps();
    private final long startedAtNanos = System.nanoTime();
    /** What the core is to be told once it has said all it had to say. */
    private final ArrayDeque<BondInput> wentAtOnce = new ArrayDeque<>();

    private int lastLeg;
    private long overAtMicros = Long.MAX_VALUE;

    /** @param core whose time begins now */
    BondRunner(
            BondedStream core,
            ReentrantLock lock,
            LocalDelivery delivery,
            Consumer<LegPumps.Vacancy> opener,
            Consumer<Integer> preferred) {
        this.preferred = preferred;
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
                step(new BondInput.LegUp(number, micros(leg.carrier().drainAtNanos())));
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

    /** A hop of that leg's circuit is about to stop. */
    void legDrains(LegPump pump) {
        lock.lock();
        try {
            if (!pump.closing()) {
                step(new BondInput.LegDrains(pump.number));
            }
        } finally {
            lock.unlock();
        }
    }

    void tell(BondInput input) {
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
            step(new BondInput.Fail(reason));
        } finally {
            lock.unlock();
        }
    }

    void heard(int leg, List<BondMessage> messages) {
        lock.lock();
        try {
            for (BondMessage message : messages) {
                step(new BondInput.Heard(leg, message));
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
                step(new BondInput.LegDown(pump.number));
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
                step(new BondInput.Fail(EndReason.TIMEOUT));
            }
            step(new BondInput.Tick());
            if (delivery.isOver() && micros(System.nanoTime()) - overAtMicros > LINGER_MICROS) {
                pumps.dropAll();
            }
            return !delivery.isOver() || !pumps.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #tell}, for who holds the lock. */
    void step(BondInput input) {
        for (BondInput next = input; next != null; next = wentAtOnce.poll()) {
            for (BondEffect effect : core.step(next, micros(System.nanoTime()))) {
                carryOut(effect);
            }
        }
        if (delivery.awaitsRoom() && core.hasRoom()) {
            delivery.roomCame();
        }
    }

    private void carryOut(BondEffect effect) {
        switch (effect) {
            case BondEffect.ToLeg(int leg, byte[] message, int bytes) -> {
                if (pumps.give(leg, message, bytes)) {
                    wentAtOnce.add(new BondInput.LegSent(leg, bytes));
                }
            }
            case BondEffect.Deliver(Slice bytes) -> delivery.add(bytes);
            case BondEffect.DeliverEnd() -> delivery.heardEnd();
            case BondEffect.OpenLeg() -> opener.accept(pumps.vacancy());
            case BondEffect.TryPath(int trial) ->
                opener.accept(new LegPumps.Vacancy(StreamLimits.MAX_LEGS + trial, pumps.middles()));
            case BondEffect.PreferPath(int leg) -> pumps.indexOf(leg).ifPresent(preferred);
            case BondEffect.CloseLeg(int leg) -> pumps.close(leg);
            case BondEffect.DropLeg(int leg) -> pumps.drop(leg, EndReason.TIMEOUT);
            case BondEffect.Over _ -> {
                overAtMicros = micros(System.nanoTime());
                delivery.over();
            }
        }
    }

    private long micros(long nanos) {
        return nanos == Long.MAX_VALUE ? nanos : TimeUnit.NANOSECONDS.toMicros(nanos - startedAtNanos);
    }
}
