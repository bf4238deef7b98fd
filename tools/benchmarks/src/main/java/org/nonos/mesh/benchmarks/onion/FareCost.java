package org.nonos.mesh.benchmarks.onion;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.forwarding.CellOutlet;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.forwarding.ForwardingEffect;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Hashes;

/** What counting fares costs a middle hop: four forwarding planes in this thread, a free and a paid circuit in turns. */
public final class FareCost {

    private static final int WARM_TURNS = 200;
    private static final int TURNS = 600;
    private static final int TURN_CELLS = 256;

    /** What one read of a socket brings; within a stream's leave and window. */
    private static final int READ_CELLS = 16;

    private static final int MIDDLE = 2;
    private static final int LAST = 3;
    private static final RelayCryptography CRYPTOGRAPHY = RelayCryptography.production();
    private static final Clocks NOW = Clocks.at(1_000_000);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final CellArena arena = new CellArena(4_096);
    private final List<Plane> planes =
            IntStream.rangeClosed(0, LAST).mapToObj(Plane::new).toList();
    private final byte[] piece = new byte[RelayMessage.MAX_DATA_BYTES];
    private long lastServed;
    private long countedUnits;

    /** Of the middle hop. */
    private record Turn(double nanos, double bytes) {}

    private final class Plane implements CellOutlet, Effects<ForwardingEffect> {
        final int number;
        final NodeId id;
        final ForwardingCore core;
        final ArrayDeque<byte[]> fromBefore = new ArrayDeque<>(4_096);
        final ArrayDeque<byte[]> fromBehind = new ArrayDeque<>(4_096);
        final ArrayDeque<ForwardingInput> inputs = new ArrayDeque<>();
        long nanos;
        long bytes;

        Plane(int number) {
            this.number = number;
            this.id = new NodeId(Hashes.sha256(new byte[] {(byte) number}));
            this.core = new ForwardingCore(
                    id,
                    GatewayLimits.defaults(),
                    false,
                    CRYPTOGRAPHY,
                    ProofCycles.ofSeconds(60),
                    arena,
                    new Random(number));
        }

        @Override
        public boolean wantsCells(NodeId peer) {
            return true;
        }

        @Override
        public void send(NodeId peer, byte[][] cells, int count) {
            boolean onward = number < LAST && planes.get(number + 1).id.equals(peer);
            for (int i = 0; i < count; i++) {
                byte[] copy = arena.take();
                System.arraycopy(cells[i], 0, copy, 0, copy.length);
                (onward ? planes.get(number + 1).fromBefore : planes.get(number - 1).fromBehind).add(copy);
            }
        }

        @Override
        public void add(ForwardingEffect effect) {
            switch (effect) {
                case ForwardingEffect.CreateIn it ->
                    inputs.add(new ForwardingInput.InstallRelay(it.request(), it.handshake(), new byte[1]));
                case ForwardingEffect.ServeStream it -> lastServed = it.stream();
                case ForwardingEffect.StreamData it -> inputs.add(new ForwardingInput.StreamTaken(it.stream(), 1));
                case ForwardingEffect.Counted it
                when number == MIDDLE -> countedUnits += it.count().earned();
                default -> {}
            }
        }

        /** False when nothing waited. */
        boolean work() {
            boolean busy = !inputs.isEmpty() || !fromBefore.isEmpty() || !fromBehind.isEmpty();
            while (!inputs.isEmpty()) {
                core.step(inputs.remove(), NOW, this);
            }
            long allocated = THREADS.getCurrentThreadAllocatedBytes();
            long began = System.nanoTime();
            while (!fromBefore.isEmpty()) {
                core.cell(planes.get(number - 1).id, fromBefore.remove(), NOW, this);
            }
            while (!fromBehind.isEmpty()) {
                core.cell(planes.get(number + 1).id, fromBehind.remove(), NOW, this);
            }
            core.pump(this);
            nanos += System.nanoTime() - began;
            bytes += THREADS.getCurrentThreadAllocatedBytes() - allocated;
            return busy;
        }
    }

    private FareCost() {
        for (Plane plane : planes) {
            plane.inputs.add(new ForwardingInput.RoutingAttached());
            plane.inputs.add(new ForwardingInput.Stance(new FeeStance(1, 1)));
            planes.stream()
                    .filter(peer -> Math.abs(peer.number - plane.number) == 1)
                    .forEach(peer -> {
                        plane.inputs.add(new ForwardingInput.LinkUp(peer.id, peer.number > plane.number, new byte[32]));
                        plane.inputs.add(new ForwardingInput.Credit(new CreditLimit(peer.id, 1L << 40, 1L << 40, 0)));
                    });
        }
        settle();
    }

    public static Report run() {
        FareCost mesh = new FareCost();
        long[] streams = {mesh.open(1, 0), mesh.open(2, 1)};
        List<Turn> free = new ArrayList<>();
        List<Turn> paid = new ArrayList<>();
        for (int turn = 0; turn < 2 * (WARM_TURNS + TURNS); turn++) {
            // Free, paid, paid, free: neither always comes first.
            int fare = (turn + 1) / 2 % 2;
            Turn took = mesh.turn(streams[fare]);
            if (turn >= 2 * WARM_TURNS) {
                (fare == 0 ? free : paid).add(took);
            }
        }
        if (mesh.countedUnits < 2L * TURNS * TURN_CELLS) {
            throw new IllegalStateException("the paid circuit has paid only " + mesh.countedUnits + " units");
        }
        double freeNanos = median(free, Turn::nanos);
        double paidNanos = median(paid, Turn::nanos);
        return new Report(
                        "A cell at a middle hop, median of " + TURNS + " turns", "", "free", "fare 1", "fare 1 ÷ free")
                .row(
                        "time",
                        format("%.0f ns", freeNanos),
                        format("%.0f ns", paidNanos),
                        format("%.3f", paidNanos / freeNanos))
                .row(
                        "allocated",
                        format("%.2f B", median(free, Turn::bytes)),
                        format("%.2f B", median(paid, Turn::bytes)),
                        "");
    }

    /** Answers the far end's stream. */
    private long open(long handle, int fare) {
        for (int hop = 1; hop <= LAST; hop++) {
            byte[] keys = new byte[CRYPTOGRAPHY.seedBytes()];
            new Random(10 * handle + hop).nextBytes(keys);
            NodeId next = planes.get(hop).id;
            tell(
                    hop == 1
                            ? new ForwardingInput.CreateOrigin(handle, next, keys)
                            : new ForwardingInput.ExtendOrigin(handle, next, keys));
            tell(new ForwardingInput.InstallHop(handle, keys));
        }
        tell(new ForwardingInput.OriginReady(handle, planes.get(LAST).id, List.of(), FareOrder.USUAL.at(fare)));
        tell(new ForwardingInput.OpenStream(handle, handle, "state"));
        return lastServed;
    }

    private void tell(ForwardingInput input) {
        planes.getFirst().inputs.add(input);
        settle();
    }

    private void settle() {
        while (planes.stream().filter(Plane::work).count() > 0) {
            // Until all cells have arrived.
        }
    }

    private Turn turn(long stream) {
        Plane middle = planes.get(MIDDLE);
        middle.nanos = 0;
        middle.bytes = 0;
        for (int sent = 0; sent < TURN_CELLS; sent += READ_CELLS) {
            for (int i = 0; i < READ_CELLS; i++) {
                planes.get(LAST).inputs.add(new ForwardingInput.StreamSend(stream, piece));
            }
            settle();
        }
        return new Turn((double) middle.nanos / TURN_CELLS, (double) middle.bytes / TURN_CELLS);
    }

    private static double median(List<Turn> turns, ToDoubleFunction<Turn> figure) {
        return turns.stream().mapToDouble(figure).sorted().toArray()[turns.size() / 2];
    }

    private static String format(String form, double value) {
        return String.format(Locale.ROOT, form, value);
    }
}
