package org.nonos.mesh.gateway.radio;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.nonos.mesh.protocol.air.AirBeacon;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.NodeId;

/** The stations whose beacons were genuine, at most {@value #MAX_PER_PORT} for each port. A full port drops who was heard least. */
public final class StationTable {

    static final int MAX_PER_PORT = 512;

    private static final long FORGET_MILLIS = 7 * 86_400_000L;
    private static final long CLOCK_WITNESS_MILLIS = 6 * 3_600_000L;
    private static final long CLOCKS_AGREE_MILLIS = 60_000;
    private static final int CLOCK_WITNESSES = 3;

    /** Four bytes of an id can be matched on purpose; each match costs a check of a signature. */
    private static final int MAX_NAMESAKES = 4;

    /**
     * @param heardAtMillis by the steady clock
     * @param aheadMillis of its clock against this node's
     */
    public record Station(String port, AirBeacon.Claim claim, int beacons, long heardAtMillis, long aheadMillis) {

        /** Whether its beacon had not run out when it came. */
        boolean wasTimely() {
            return aheadMillis <= Stamp.MAX_CLOCK_SKEW_MILLIS
                    && -aheadMillis < (60_000L << claim.lifetimeClass()) + Stamp.MAX_CLOCK_SKEW_MILLIS;
        }
    }

    private final Map<NodeId, Station> stations = new LinkedHashMap<>();

    Optional<Station> find(NodeId id) {
        return Optional.ofNullable(stations.get(id));
    }

    Station heard(String port, AirBeacon.Claim claim, Clocks now) {
        int before = find(claim.station()).map(Station::beacons).orElse(0);
        stations.remove(claim.station());
        if (on(port).size() >= MAX_PER_PORT) {
            stations.values().stream()
                    .filter(it -> it.port.equals(port))
                    .min(Comparator.comparingInt(Station::beacons).thenComparingLong(Station::heardAtMillis))
                    .ifPresent(least -> stations.remove(least.claim.station()));
        }
        long aheadMillis = claim.issuedAtSeconds() * 1_000 - now.wallMillis();
        Station station = new Station(port, claim, before + 1, now.steadyMillis(), aheadMillis);
        stations.put(claim.station(), station);
        return station;
    }

    /** Whose symbol it may be, the best known first. */
    List<NodeId> startingWith(int start) {
        return stations.values().stream()
                .filter(it -> AirSymbol.startOf(it.claim.station()) == start)
                .sorted(Comparator.comparingInt(Station::beacons).reversed())
                .limit(MAX_NAMESAKES)
                .map(it -> it.claim.station())
                .toList();
    }

    public List<NodeId> on(String port) {
        return stations.values().stream()
                .filter(it -> it.port.equals(port))
                .map(it -> it.claim.station())
                .toList();
    }

    /** The last heard first. */
    public List<Station> all() {
        return List.copyOf(stations.values()).reversed();
    }

    void expire(long nowMillis) {
        stations.values().removeIf(it -> nowMillis - it.heardAtMillis > FORGET_MILLIS);
    }

    /**
     * By how much the others' clocks are ahead, where three stations and most of those heard lately agree that it is much. It is for
     * the operator to know; no clock is set by it.
     *
     * @param live the ports on which a beacon is as young as it seems: not files, nor what a satellite repeats
     */
    public OptionalLong clockAheadMillis(Collection<String> live, long nowMillis) {
        long[] ahead = stations.values().stream()
                .filter(it -> live.contains(it.port) && nowMillis - it.heardAtMillis < CLOCK_WITNESS_MILLIS)
                .mapToLong(Station::aheadMillis)
                .sorted()
                .toArray();
        long median = ahead.length == 0 ? 0 : ahead[ahead.length / 2];
        long agreeing = Arrays.stream(ahead)
                .filter(each -> Math.abs(each - median) <= CLOCKS_AGREE_MILLIS)
                .count();
        boolean wrong = agreeing >= CLOCK_WITNESSES
                && 2 * agreeing > ahead.length
                && Math.abs(median) > Stamp.MAX_CLOCK_SKEW_MILLIS;
        return wrong ? OptionalLong.of(median) : OptionalLong.empty();
    }
}
