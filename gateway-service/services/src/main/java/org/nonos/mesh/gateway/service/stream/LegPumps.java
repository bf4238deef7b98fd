package org.nonos.mesh.gateway.service.stream;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.identity.NodeId;

/** The pumps of one stream's legs, by their numbers. Guarded by the stream's lock. */
final class LegPumps {
    private final Map<Integer, LegPump> pumps = new HashMap<>();

    /** @param avoid relays of the legs that are to stay */
    record Vacancy(int legIndex, Set<NodeId> avoid) {}

    void add(LegPump pump) {
        pumps.put(pump.number, pump);
    }

    boolean isEmpty() {
        return pumps.isEmpty();
    }

    /** True when all of it went at once. */
    boolean give(int leg, byte[] message, int bytes) {
        LegPump pump = pumps.get(leg);
        return pump != null && pump.give(message, bytes);
    }

    void close(int leg) {
        LegPump pump = pumps.get(leg);
        if (pump != null) {
            pump.close();
        }
    }

    void drop(int leg, EndReason reason) {
        LegPump pump = pumps.get(leg);
        if (pump != null) {
            drop(pump, reason);
        }
    }

    void drop(LegPump pump, EndReason reason) {
        if (pump.drop(reason)) {
            pumps.remove(pump.number);
        }
    }

    void dropAll() {
        List.copyOf(pumps.values()).forEach(pump -> drop(pump, EndReason.FAILED));
    }

    void directionEnded(LegPump pump) {
        if (pump.oneEnded()) {
            pumps.remove(pump.number);
        }
    }

    /** The relays behind the guards. */
    Set<NodeId> middles() {
        return pumps.values().stream()
                .flatMap(pump -> pump.leg.carrier().relays().stream().skip(1))
                .collect(Collectors.toSet());
    }

    Optional<Integer> indexOf(int leg) {
        return Optional.ofNullable(pumps.get(leg)).map(pump -> pump.legIndex);
    }

    /** The lowest index that no leg has which is to stay. */
    Vacancy vacancy() {
        Set<Integer> taken = new HashSet<>();
        Set<NodeId> avoid = new HashSet<>();
        long now = System.nanoTime();
        for (LegPump pump : pumps.values()) {
            if (!pump.closing() && pump.leg.carrier().drainAtNanos() - now > 0) {
                taken.add(pump.legIndex);
                avoid.addAll(pump.leg.carrier().relays());
            }
        }
        int legIndex = 0;
        while (taken.contains(legIndex)) {
            legIndex++;
        }
        return new Vacancy(legIndex, avoid);
    }
}
