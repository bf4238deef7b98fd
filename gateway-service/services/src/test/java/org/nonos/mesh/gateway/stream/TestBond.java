package org.nonos.mesh.gateway.stream;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Both ends of a bonded stream in virtual time, over legs that delay, have a rate, cut bytes anywhere and die with what
 * they carry.
 */
final class TestBond {

    static final int OPENER = 0;
    static final int SERVER = 1;
    private static final long TICK_MICROS = 100_000;

    final End[] ends = new End[2];
    final Map<Integer, Wire> wires = new HashMap<>();
    final Random random;

    /** How legs are to be had: delay in micros, or a negative one for none. */
    int legDelayMicros = 5_000;

    double bytesPerMicro = 20;
    long legLifeMicros = Long.MAX_VALUE;
    boolean serverKnowsDrain;
    boolean refuses;
    int legsOpened;
    int preferredLeg = 1;
    private int lastLeg;
    private final VirtualTime time = new VirtualTime();

    /** One end with its local program: it takes at once what is delivered unless told otherwise. */
    static final class End implements StreamTally {
        final BondedStream stream;
        long delivered;
        int digest = 1;
        boolean heardEnd;
        BondEffect.Over over;
        boolean reads = true;
        long untaken;
        long lastDeliveryAt;
        long longestGap;
        long resent;
        long reorderMost;
        int lost;
        int replaced;
        long heldMost;

        End(boolean opener, StreamLimits limits, int window) {
            stream = new BondedStream(opener, limits, window, this, 0);
        }

        @Override
        public void resent(long bytes) {
            resent += bytes;
        }

        @Override
        public void legLost() {
            lost++;
        }

        @Override
        public void legReplaced() {
            replaced++;
        }

        @Override
        public void reordered(long bytesHeld) {
            reorderMost = Math.max(reorderMost, bytesHeld);
        }
    }

    /** One leg, both directions. */
    final class Wire {
        final int number;
        final Pipe[] pipes;
        final long upAt = now();
        boolean dead;
        boolean silent;
        int messages;

        Wire(int number, long delayMicros, double rate) {
            this.number = number;
            this.pipes = new Pipe[] {new Pipe(delayMicros, rate), new Pipe(delayMicros, rate)};
        }

        void die() {
            if (!dead) {
                dead = true;
                wires.remove(number);
                for (int end = 0; end < 2; end++) {
                    input(end, new BondInput.LegDown(number));
                }
            }
        }
    }

    /** From one end to the other. */
    final class Pipe {
        final ArrayDeque<byte[]> queue = new ArrayDeque<>();
        final MessageReader reader = new MessageReader();
        /** Takes a message at the leg's rate, which its sender hears of. */
        final SimulatedWire intake;

        final SimulatedWire way;
        boolean busy;
        boolean closing;
        /** Messages wait this long in the relays' queues. */
        long queueMicros;

        Pipe(long delayMicros, double rate) {
            intake = new SimulatedWire(time, () -> 0, (long) (rate * 1_000_000));
            way = new SimulatedWire(time, () -> delayMicros + queueMicros);
        }
    }

    TestBond(long seed, StreamLimits limits, int window) {
        random = new Random(seed);
        ends[OPENER] = new End(true, limits, window);
        ends[SERVER] = new End(false, limits, window);
        later(TICK_MICROS, this::tick);
    }

    private void tick() {
        input(OPENER, new BondInput.Tick());
        input(SERVER, new BondInput.Tick());
        later(TICK_MICROS, this::tick);
    }

    long now() {
        return time.nowMicros();
    }

    void later(long delay, Runnable run) {
        time.after(delay, run);
    }

    Wire leg(long delayMicros, double rate) {
        Wire wire = new Wire(++lastLeg, delayMicros, rate);
        wires.put(wire.number, wire);
        legsOpened++;
        long drainAt = legLifeMicros == Long.MAX_VALUE ? Long.MAX_VALUE : now() + legLifeMicros * 8 / 10;
        input(SERVER, new BondInput.LegUp(wire.number, serverKnowsDrain ? drainAt : Long.MAX_VALUE));
        input(OPENER, new BondInput.LegUp(wire.number, serverKnowsDrain ? Long.MAX_VALUE : drainAt));
        if (legLifeMicros != Long.MAX_VALUE) {
            later(legLifeMicros, wire::die);
        }
        return wire;
    }

    void input(int end, BondInput input) {
        for (BondEffect effect : ends[end].stream.step(input, now())) {
            carryOut(end, effect);
        }
        ends[end].heldMost = Math.max(ends[end].heldMost, ends[end].stream.heldBytes());
    }

    private void carryOut(int at, BondEffect effect) {
        End end = ends[at];
        switch (effect) {
            case BondEffect.ToLeg(int leg, byte[] message, int bytes) -> {
                Wire wire = wires.get(leg);
                if (wire != null) {
                    wire.pipes[at].queue.add(Arrays.copyOf(message, bytes));
                    drive(wire, at);
                }
            }
            case BondEffect.Deliver(Slice bytes) -> {
                for (int i = 0; i < bytes.length(); i++) {
                    end.digest = 31 * end.digest + bytes.array()[bytes.offset() + i];
                }
                end.delivered += bytes.length();
                end.longestGap = Math.max(end.longestGap, now() - end.lastDeliveryAt);
                end.lastDeliveryAt = now();
                if (end.reads) {
                    later(0, () -> input(at, new BondInput.Taken(bytes.length())));
                } else {
                    end.untaken += bytes.length();
                }
            }
            case BondEffect.DeliverEnd() -> end.heardEnd = true;
            case BondEffect.PreferPath(int leg) -> preferredLeg = leg;
            case BondEffect.OpenLeg(), BondEffect.TryPath _ -> {
                int delay = legDelayMicros;
                later(Math.max(1_000, 4L * delay), () -> {
                    boolean unknown = refuses || ends[SERVER].over != null;
                    if (delay < 0 || unknown) {
                        input(at, new BondInput.LegRefused(unknown));
                    } else {
                        leg(delay, bytesPerMicro);
                    }
                });
            }
            case BondEffect.CloseLeg(int leg) -> {
                Wire wire = wires.get(leg);
                if (wire != null) {
                    wire.pipes[at].closing = true;
                    drive(wire, at);
                }
            }
            case BondEffect.DropLeg(int leg) -> {
                Wire wire = wires.get(leg);
                if (wire != null) {
                    wire.die();
                }
            }
            case BondEffect.Over over -> end.over = over;
        }
    }

    /** The next message of a direction goes out when the last is out, and arrives in parts. */
    private void drive(Wire wire, int from) {
        Pipe pipe = wire.pipes[from];
        if (pipe.busy || wire.dead || wire.silent) {
            return;
        }
        byte[] next = pipe.queue.poll();
        if (next == null) {
            if (pipe.closing) {
                pipe.busy = true;
                pipe.way.send(0, () -> {
                    if (!wire.dead) {
                        input(1 - from, new BondInput.LegEnded(wire.number));
                    }
                });
            }
            return;
        }
        pipe.busy = true;
        wire.messages++;
        pipe.intake.send(next.length, () -> {
            pipe.busy = false;
            if (!wire.dead) {
                pipe.way.send(next.length, () -> arrive(wire, from, next));
                input(from, new BondInput.LegSent(wire.number, next.length));
                drive(wire, from);
            }
        });
    }

    private void arrive(Wire wire, int from, byte[] bytes) {
        int cut = random.nextInt(bytes.length + 1);
        for (byte[] part : List.of(Arrays.copyOf(bytes, cut), Arrays.copyOfRange(bytes, cut, bytes.length))) {
            if (!wire.dead
                    && wire.pipes[from].reader.read(part)
                            instanceof Decoded.Ok<List<BondMessage>>(List<BondMessage> messages)) {
                for (BondMessage message : messages) {
                    input(1 - from, new BondInput.Heard(wire.number, message));
                }
            }
        }
    }

    /** Lets time pass. */
    void pass(long micros) {
        time.runUntil(now() + micros);
    }

    /** A local program that writes so many bytes as fast as it may, in pieces of any size, and then ends. */
    final class Writer {
        final int at;
        final int largest;
        long left;
        int digest = 1;
        long pauseMicros;

        Writer(int at, long bytes, int largest) {
            this.at = at;
            this.left = bytes;
            this.largest = largest;
            later(0, this::write);
        }

        private void write() {
            while (left > 0 && ends[at].stream.hasRoom()) {
                int length = (int) Math.min(left, 1 + random.nextInt(largest));
                byte[] buffer = new byte[BondMessage.SEGMENT_HEAD_BYTES + length];
                random.nextBytes(buffer);
                for (int i = 0; i < length; i++) {
                    digest = 31 * digest + buffer[BondMessage.SEGMENT_HEAD_BYTES + i];
                }
                left -= length;
                input(at, new BondInput.Send(buffer, length));
                if (pauseMicros > 0) {
                    break;
                }
            }
            if (left > 0) {
                later(Math.max(1_000, pauseMicros), this::write);
            } else {
                input(at, new BondInput.Finish());
            }
        }
    }

    List<Wire> standing() {
        return new ArrayList<>(wires.values());
    }
}
