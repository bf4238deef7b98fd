package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.simulator.mesh.MemoryStorage;

/**
 * Ninety days without the owner, in hourly steps. Directories and mirrors are home machines: online 70 % of the time, absent for 8
 * hours on average, and replaced by an empty newcomer after 120 days on average.
 */
@Tag("slow")
class AvailabilityTest {
    private static final int ZONES = Integer.getInteger("zone.count", 12);
    private static final int MACHINES = 4 * ZONES;
    private static final long SEED = Long.getLong("zone.seed", 1);
    private static final double ONLINE = 0.7;
    private static final double RETURNS_PER_HOUR = 1.0 / 8;
    private static final double DIES_PER_HOUR = 1.0 / (120 * 24);
    private static final double SURVIVES = Math.exp(-85 * 24 * DIES_PER_HOUR);
    private static final int COPIES = 5;

    @Test
    void withRepairZonesAreReadableInDays80To90() {
        assertThat(simulate(true).readable()).isGreaterThanOrEqualTo(0.99);
    }

    @Test
    void withoutRepairTheyAreNot() {
        Outcome outcome = simulate(false);
        assertThat(outcome.copies()).as("a copy is lost only with its machine").isEqualTo(outcome.survivors());
        assertThat(mean(outcome.copies())).isCloseTo(COPIES * SURVIVES, within(3 * outcome.deviation()));
        double expected = outcome.survivors().stream()
                .collect(Collectors.averagingDouble(k -> 1 - Math.pow(1 - ONLINE, k.doubleValue())));
        assertThat(outcome.readable()).isLessThan(0.99).isCloseTo(expected, within(0.05));
    }

    /**
     * @param copies of the zone at each read
     * @param survivors how many of the zone's first mirrors still existed at each read
     * @param deviation the standard deviation of their mean between seeds
     */
    private record Outcome(double readable, List<Long> copies, List<Long> survivors, double deviation) {}

    private static Outcome simulate(boolean repair) {
        ZoneLimits limits = new ZoneLimits(1L << 30, 4_096, 32, 64, repair);
        Random churn = new Random(SEED);
        VirtualMesh mesh = new VirtualMesh(MemoryStorage::create, SEED);
        List<VirtualNode> machines = Stream.generate(() -> mesh.add(limits))
                .limit(MACHINES)
                .collect(Collectors.toCollection(ArrayList::new));
        machines.forEach(it -> it.online = churn.nextDouble() < ONLINE);
        VirtualNode owner = mesh.add();
        List<String> links = IntStream.range(0, ZONES)
                .mapToObj(i -> owner.share("zone" + i, mesh.bytes(100)))
                .toList();
        mesh.nodes.remove(owner.id);
        mesh.advance(Intervals.MINUTE);
        List<List<VirtualNode>> placed = links.stream()
                .map(link -> machines.stream().filter(it -> it.holds(link)).toList())
                .toList();
        assertThat(placed.stream().map(List::size)).as("placed copies").containsOnly(COPIES);
        List<Long> survivors = new ArrayList<>();

        long startMillis = mesh.nowMillis();
        long readable = 0;
        List<Long> copies = new ArrayList<>();
        for (int hour = 1; hour < 90 * 24; hour++) {
            machines.replaceAll(it -> {
                it.online ^= churn.nextDouble() < RETURNS_PER_HOUR * (it.online ? (1 - ONLINE) / ONLINE : 1);
                return churn.nextDouble() < DIES_PER_HOUR && mesh.nodes.remove(it.id) != null ? mesh.add(limits) : it;
            });
            // Reads that fail use up some of the hour.
            mesh.advance(startMillis + hour * Intervals.HOUR - mesh.nowMillis());
            if (hour >= 80 * 24) {
                // Not listed in the mesh, and without any memory: a first-time reader.
                owner.restart();
                links.forEach(link -> copies.add(
                        machines.stream().filter(it -> it.holds(link)).count()));
                placed.forEach(first ->
                        survivors.add(first.stream().filter(machines::contains).count()));
                readable += links.stream().filter(link -> canRead(owner, link)).count();
            }
        }
        System.out.printf(
                "seed %d, repair %b: %d of %d reads succeed, with %.1f copies on average%n",
                SEED, repair, readable, copies.size(), mean(copies));
        return new Outcome((double) readable / copies.size(), copies, survivors, deviation(placed));
    }

    /** Zones are not independent: a machine takes all its copies with it. */
    private static double deviation(List<List<VirtualNode>> placed) {
        long squares = placed.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(it -> it.id, Collectors.counting()))
                .values()
                .stream()
                .mapToLong(held -> held * held)
                .sum();
        return Math.sqrt(SURVIVES * (1 - SURVIVES) * squares) / ZONES;
    }

    private static double mean(List<Long> counts) {
        return counts.stream().collect(Collectors.averagingLong(k -> k));
    }

    private static boolean canRead(VirtualNode reader, String link) {
        try {
            return reader.get(link).length == 100;
        } catch (ZoneFailure e) {
            return false;
        }
    }
}
