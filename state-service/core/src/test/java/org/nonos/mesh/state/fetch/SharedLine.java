package org.nonos.mesh.state.fetch;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.SimulatedMesh;

/**
 * A holder's uplink and the relays behind it. Streams take turns of random length on the uplink, up to the 32 cells
 * that one acknowledgement of a circuit releases, so answers arrive in bursts. Legs are numbered from 0 in the order of
 * their first shard.
 */
final class SharedLine implements SimulatedMesh.Uplink {

    private static final int CELL_BYTES = 4_096;
    private static final int MAX_TURN_CELLS = 32;

    private final VirtualTime time;
    private final Random random;
    private final long bytesPerSecond;
    private final long delayMillis;
    private final Map<Long, Path> paths = new LinkedHashMap<>();
    private final Map<Integer, Long> relayBytesPerSecond = new HashMap<>();
    private final Queue<Path> waiting = new ArrayDeque<>();
    private boolean busy;
    private long sentBytes;
    private long bytesUntilEvent;
    private Runnable event = () -> {};

    private record Answer(int bytes, Runnable sent) {}

    private static final class Path {
        final SimulatedWire relay;
        final Queue<Answer> answers = new ArrayDeque<>();
        int begunBytes;

        Path(SimulatedWire relay) {
            this.relay = relay;
        }
    }

    SharedLine(VirtualTime time, long seed, double megabits, long delayMillis) {
        this.time = time;
        this.random = new Random(seed);
        this.bytesPerSecond = bytesPerSecond(megabits);
        this.delayMillis = delayMillis;
    }

    private static long bytesPerSecond(double megabits) {
        return Math.round(megabits * 125_000);
    }

    void slowRelay(int leg, double megabits) {
        relayBytesPerSecond.put(leg, bytesPerSecond(megabits));
    }

    /** The leg delivers nothing more, and flow control keeps its queued answers off the line. */
    void stall(int leg) {
        paths.get(streamOf(leg)).relay.cut();
    }

    void onceDelivered(long bytes, Runnable action) {
        bytesUntilEvent = bytes;
        event = action;
    }

    long streamOf(int leg) {
        return List.copyOf(paths.keySet()).get(leg);
    }

    long sentBytes() {
        return sentBytes;
    }

    @Override
    public void send(long stream, int bytes, Runnable sent) {
        if (bytes < CELL_BYTES && !paths.containsKey(stream)) {
            // A short answer ahead of the first shard takes no turn of its own.
            sentBytes += bytes;
            time.after(1_000 * delayMillis, sent);
            return;
        }
        Path path = paths.computeIfAbsent(stream, _ -> newPath());
        path.answers.add(new Answer(bytes, sent));
        if (!waiting.contains(path)) {
            waiting.add(path);
        }
        if (!busy) {
            nextTurn();
        }
    }

    private Path newPath() {
        return new Path(new SimulatedWire(
                time, () -> 1_000 * delayMillis, relayBytesPerSecond.getOrDefault(paths.size(), Long.MAX_VALUE)));
    }

    private void nextTurn() {
        waiting.removeIf(path -> path.answers.isEmpty() || !path.relay.isOpen());
        busy = !waiting.isEmpty();
        if (!busy) {
            return;
        }
        Path path = waiting.remove();
        waiting.add(path);
        int turnBytes = CELL_BYTES * (1 + random.nextInt(MAX_TURN_CELLS));
        int usedBytes = 0;
        while (usedBytes < turnBytes && !path.answers.isEmpty()) {
            Answer answer = path.answers.element();
            int bytes = Math.min(turnBytes - usedBytes, answer.bytes() - path.begunBytes);
            usedBytes += bytes;
            path.begunBytes += bytes;
            if (path.begunBytes == answer.bytes()) {
                path.answers.remove();
                path.begunBytes = 0;
                time.after(micros(usedBytes), () -> path.relay.send(answer.bytes(), () -> deliver(answer)));
            }
        }
        sentBytes += usedBytes;
        time.after(micros(usedBytes), this::nextTurn);
    }

    private void deliver(Answer answer) {
        answer.sent().run();
        boolean due = bytesUntilEvent > 0 && bytesUntilEvent <= answer.bytes();
        bytesUntilEvent -= answer.bytes();
        if (due) {
            event.run();
        }
    }

    private long micros(int bytes) {
        return 1_000_000L * bytes / bytesPerSecond;
    }
}
