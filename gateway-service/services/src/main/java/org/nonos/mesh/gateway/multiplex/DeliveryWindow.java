package org.nonos.mesh.gateway.multiplex;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/**
 * How many records may be unacknowledged from end to end: the best recent delivery rate times a little more than the
 * shortest round trip, as in BBR. The two circuits' own windows do not see the queue at the rendezvous point between them.
 */
final class DeliveryWindow {

    static final int ACKNOWLEDGE_EVERY = 16;
    static final int MAX_RECORDS = 2_048;
    private static final int MIN_RECORDS = 3 * ACKNOWLEDGE_EVERY;
    private static final int INITIAL_RECORDS = 6 * ACKNOWLEDGE_EVERY;
    private static final double STARTUP_GAIN = 2;
    private static final double STEADY_GAIN = 1.25;
    /** In shortest round trips. While circuits are in slow start, the rate grows although records queue. */
    private static final double QUEUED_FROM = 1.3;

    private static final int FLAT_ROUNDS_ENDING_STARTUP = 2;
    private static final int RATE_ROUNDS = 6;
    /** On a short path, the delays of threads outweigh the round trip. */
    private static final long MIN_QUEUE_MICROS = 30_000;

    private record Sent(long atMicros, int inFlight, boolean limited) {}

    private final Queue<Sent> inFlight = new ArrayDeque<>();
    /** The best records per microsecond of each recent round trip in which the window was full. */
    private final double[] rates = new double[RATE_ROUNDS];

    private int round;
    private long roundBeganMicros = Long.MIN_VALUE;
    private long minRttMicros = Long.MAX_VALUE;
    private double startupRate;
    private int flatRounds;
    private int records = INITIAL_RECORDS;

    boolean hasRoom() {
        return inFlight.size() < records;
    }

    void sent(long nowMicros) {
        inFlight.add(new Sent(nowMicros, inFlight.size() + 1, inFlight.size() + ACKNOWLEDGE_EVERY >= records));
    }

    /** False if more are acknowledged than were sent. */
    boolean acknowledged(int count, long nowMicros) {
        if (count > inFlight.size()) {
            return false;
        }
        for (int left = count; left > 0; left--) {
            Sent sent = inFlight.remove();
            if (left == 1) {
                sample(sent, nowMicros);
            }
        }
        return true;
    }

    private void sample(Sent sent, long nowMicros) {
        long rttMicros = Math.max(1, nowMicros - sent.atMicros());
        minRttMicros = Math.min(minRttMicros, rttMicros);
        if (sent.limited() && sent.atMicros() >= roundBeganMicros) {
            beginRound(rttMicros, nowMicros);
        }
        rates[round] = Math.max(rates[round], (double) sent.inFlight() / rttMicros);
        double gain = isStarting() && rttMicros < QUEUED_FROM * minRttMicros ? STARTUP_GAIN : STEADY_GAIN;
        double micros = Math.max(gain * minRttMicros, (double) minRttMicros + MIN_QUEUE_MICROS);
        records = Math.clamp(
                Math.round(bestRate() * micros) + ACKNOWLEDGE_EVERY / 2,
                isStarting() ? INITIAL_RECORDS : MIN_RECORDS,
                MAX_RECORDS);
    }

    private void beginRound(long rttMicros, long nowMicros) {
        if (isStarting()) {
            flatRounds = bestRate() >= STEADY_GAIN * startupRate ? 0 : flatRounds + 1;
            startupRate = flatRounds == 0 ? bestRate() : startupRate;
        } else if (records == MIN_RECORDS) {
            // The path may have become longer, or others' queues fill it.
            minRttMicros += (rttMicros - minRttMicros) / 2;
        }
        roundBeganMicros = nowMicros;
        round = (round + 1) % RATE_ROUNDS;
        rates[round] = 0;
    }

    private boolean isStarting() {
        return flatRounds < FLAT_ROUNDS_ENDING_STARTUP;
    }

    private double bestRate() {
        return Arrays.stream(rates).max().orElseThrow();
    }
}
