package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.simulation.VirtualTime;

/** Servers, and the laptops that each has invited. A laptop is behind NAT and asleep two thirds of the time. */
final class Households {
    private static final long JOIN_GAP_MILLIS = 5_000;
    private static final long MIN_AWAKE_MILLIS = 60_000;
    /** From the first link between two meshes until their people use each other's links. */
    private static final long MERGE_MILLIS = 120_000;

    private final Population population;
    private final SimulatedNetwork network;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final Map<SimulatedNode, List<SimulatedNode>> serversOf = new LinkedHashMap<>();
    private final List<SimulatedNode> servers = new ArrayList<>();
    private final Set<SimulatedNode> secondMesh = new LinkedHashSet<>();
    private long mergedAtMillis = Long.MAX_VALUE;

    Households(Population population, SimulatedNetwork network, VirtualTime time, RandomGenerator random) {
        this.population = population;
        this.network = network;
        this.time = time;
        this.random = random;
    }

    /** Those whose tickets it holds; none for a node that is no laptop. */
    List<SimulatedNode> serversOf(SimulatedNode node) {
        return serversOf.getOrDefault(node, List.of());
    }

    /** Whether the two can be expected to find each other. */
    boolean areTogether(SimulatedNode a, SimulatedNode b) {
        return a.reaches(b) && (areOfOneMesh(a, b) || time.nowMillis() >= mergedAtMillis);
    }

    private boolean areOfOneMesh(SimulatedNode a, SimulatedNode b) {
        return secondMesh.contains(a) == secondMesh.contains(b);
    }

    /** For each running node that can be dialled and has none yet. The first laptop of each hosts a service. */
    void addLaptops(Scenario.Laptops wanted, Consumer<SimulatedNode> host) {
        for (SimulatedNode server : population.honest(0)) {
            if (server.acceptsLinks() && !servers.contains(server)) {
                servers.add(server);
                IntStream.range(0, wanted.count())
                        .forEach(i -> time.afterMillis(i * JOIN_GAP_MILLIS, () -> {
                            SimulatedNode laptop = addLaptop(List.of(server));
                            if (i == 0) {
                                host.accept(laptop);
                            }
                            // A third stay awake, as at any later time.
                            sleepAfter(
                                    laptop,
                                    i % 3 == 0 ? about(wanted.awakeMillis()) : MIN_AWAKE_MILLIS,
                                    wanted.awakeMillis());
                        }));
            }
        }
    }

    private SimulatedNode addLaptop(List<SimulatedNode> inviters) {
        SimulatedNode laptop = population.add(Conduct.HONEST, false);
        serversOf.put(laptop, inviters);
        if (secondMesh.contains(inviters.getFirst())) {
            secondMesh.add(laptop);
        }
        inviters.forEach(laptop::dial);
        return laptop;
    }

    /** A closed lid says no goodbye. */
    private void sleepAfter(SimulatedNode laptop, long millis, long meanAwakeMillis) {
        time.afterMillis(millis, () -> {
            laptop.links().values().forEach(SimulatedLink::dieSilently);
            laptop.kill();
            time.afterMillis(2 * about(meanAwakeMillis), () -> {
                population.start(laptop);
                if (laptop.isAlive()) {
                    laptop.program().zones();
                    sleepAfter(laptop, about(meanAwakeMillis), meanAwakeMillis);
                }
            });
        });
    }

    private long about(long meanMillis) {
        return MIN_AWAKE_MILLIS + Math.round(Math.max(0, meanMillis - MIN_AWAKE_MILLIS) * random.nextExponential());
    }

    /** The newest servers vanish with their laptops; the first stays. */
    void retire(int count) {
        for (int i = 0; i < count && servers.size() > 1; i++) {
            SimulatedNode server = servers.removeLast();
            population.all().stream()
                    .filter(node -> node.equals(server) || serversOf(node).contains(server))
                    .forEach(node -> {
                        network.unplug(node);
                        population.leave(node);
                    });
        }
    }

    void foundSecondMesh(int serverCount) {
        for (int i = 0; i < serverCount; i++) {
            SimulatedNode server = population.add(Conduct.HONEST, true);
            secondMesh.stream().findFirst().ifPresent(first -> server.after(0, () -> server.dial(first)));
            secondMesh.add(server);
        }
        part();
    }

    /** One person, who stays awake, uses a ticket from the first server of each mesh. */
    void meet() {
        network.heal();
        addLaptop(Stream.concat(
                        population.all().stream().limit(1), secondMesh.stream().limit(1))
                .toList());
        mergedAtMillis = time.nowMillis() + MERGE_MILLIS;
    }

    /** That person leaves, and the meshes no longer reach each other. */
    void part() {
        serversOf.keySet().stream().filter(node -> serversOf(node).size() > 1).forEach(population::leave);
        network.partition(this::areOfOneMesh);
    }
}
