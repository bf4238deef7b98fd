package org.nonos.mesh.gateway.radio;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.air.ObjectKind;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * What one port sends next: a beacon when it is due, else a symbol, of records before capsules. After each frame it rests for so long
 * that the hour's airtime is spread evenly. Nothing is ever repeated for others.
 */
public final class Transmitter {

    public static final int MAX_BROADCASTS = 4;

    /** A listener needs the key in a beacon before any symbol counts. */
    private static final int SYMBOLS_PER_BEACON = 16;

    /** Records go first, without shutting capsules out. */
    private static final int RECORD_TURNS = 3;

    private final Modem.Sending modem;
    private final OwnBeacon own;
    private final RandomGenerator random;
    private final AirtimeBudget budget;
    private final BeaconPace pace;
    private final List<Broadcast> broadcasts = new ArrayList<>();
    private long restUntilMillis;
    private int symbolsSinceBeacon = SYMBOLS_PER_BEACON;
    private long turn;

    /** @param untilMillis by the steady clock */
    public record Broadcast(String what, Carousel carousel, long untilMillis) {}

    /** @param waitMillis until the budget has room for a frame again; 0 if it has now */
    public record Airtime(long usedMillis, long limitMillis, long waitMillis) {}

    /** @param savedAirtime what {@link #savedAirtime} gave in the run before; no bytes if there was none */
    public Transmitter(
            Modem.Sending modem,
            Region region,
            OwnBeacon own,
            byte[] savedAirtime,
            RandomGenerator random,
            long nowMillis) {
        this.modem = modem;
        this.own = own;
        this.random = random;
        this.budget = new AirtimeBudget(region, savedAirtime, nowMillis);
        this.pace = new BeaconPace(airMillis(own.bytes()), budget.share(), random, nowMillis);
        this.restUntilMillis = nowMillis;
    }

    public Modem.Sending modem() {
        return modem;
    }

    /** Takes the place of one of the same thing. False when there are too many. */
    public boolean broadcast(Broadcast broadcast) {
        stop(broadcast.what);
        return broadcasts.size() < MAX_BROADCASTS && broadcasts.add(broadcast);
    }

    public boolean stop(String what) {
        return broadcasts.removeIf(it -> it.what.equals(what));
    }

    public List<Broadcast> broadcasts() {
        return List.copyOf(broadcasts);
    }

    /** For a listener who misses nothing. */
    public long passMillis(ObjectHead head) {
        long frames = (long) head.symbols() + Math.ceilDiv(head.symbols(), SYMBOLS_PER_BEACON);
        return (long) (frames * airMillis(modem.frameBytes()) / budget.share());
    }

    public void news() {
        pace.news();
    }

    /** The frame to send now, already counted. {@link #savedAirtime} and the beacons' sequence must be on the disk before it leaves. */
    public Optional<byte[]> next(Collection<NodeId> heard, Clocks now) {
        long nowMillis = now.steadyMillis();
        broadcasts.removeIf(it -> it.untilMillis <= nowMillis);
        boolean beacon = pace.isDue(heard.size(), nowMillis)
                || (!broadcasts.isEmpty() && symbolsSinceBeacon >= SYMBOLS_PER_BEACON);
        long airMillis = airMillis(beacon ? own.bytes() : modem.frameBytes());
        if (nowMillis < restUntilMillis || (!beacon && broadcasts.isEmpty()) || !budget.take(airMillis, nowMillis)) {
            return Optional.empty();
        }
        // The spread keeps two stations from colliding in step.
        restUntilMillis = nowMillis + (long) (airMillis / budget.share() * (1 + random.nextDouble() / 10));
        if (beacon) {
            pace.sent(nowMillis);
            symbolsSinceBeacon = broadcasts.isEmpty() ? SYMBOLS_PER_BEACON : 0;
            return Optional.of(own.next(heard, pace.intervalMillis(heard.size()), now.wallMillis())
                    .encode());
        }
        symbolsSinceBeacon++;
        return Optional.of(nextCarousel().next(own.signer()).encode());
    }

    private Carousel nextCarousel() {
        List<Carousel> turns = broadcasts.stream()
                .map(Broadcast::carousel)
                .flatMap(it ->
                        Collections.nCopies(it.head().kind() == ObjectKind.RECORDS ? RECORD_TURNS : 1, it).stream())
                .sorted(Comparator.comparing(it -> it.head().kind() != ObjectKind.RECORDS))
                .toList();
        return turns.get((int) (turn++ % turns.size()));
    }

    private long airMillis(int frameBytes) {
        return Math.ceilDiv(modem.airMicros(frameBytes), 1_000);
    }

    public Airtime airtime(long nowMillis) {
        return new Airtime(
                budget.usedMillis(nowMillis),
                budget.limitMillis(),
                budget.waitMillis(airMillis(modem.frameBytes()), nowMillis));
    }

    public byte[] savedAirtime() {
        return budget.save();
    }
}
