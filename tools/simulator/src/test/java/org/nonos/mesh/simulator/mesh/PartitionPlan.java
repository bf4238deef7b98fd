package org.nonos.mesh.simulator.mesh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Describes a mesh and what happens to it. Nodes are numbered in the order of their sites, and the first site is a public node.
 *
 * @param steps end with one in which nothing is cut or stopped
 */
record PartitionPlan(long seed, boolean closed, List<Site> sites, List<Step> steps, boolean hostsService) {

    /** Only a short plan has a hidden service, because a host that waits for paths would take most of the time of a long run. */
    PartitionPlan(long seed, boolean closed, List<Site> sites, List<Step> steps) {
        this(
                seed,
                closed,
                sites,
                steps,
                steps.stream().allMatch(step -> step.lasts().toMinutes() < 10));
    }

    private static final int MAX_NODES = 30;
    private static final int MAX_NODES_FOR_DAYS = 5;
    private static final int MAX_NODES_FOR_HOURS = 10;

    enum Access {
        PUBLIC,
        NAT,
        NAT_THAT_CHANGES_PORTS
    }

    /** A public site has one node. */
    record Site(Access access, int nodes) {
        @Override
        public String toString() {
            return access == Access.PUBLIC ? "PUBLIC" : access + "*" + nodes;
        }
    }

    /**
     * Describes the whole state of the network from one change to the next.
     *
     * @param sides maps sites to their side of a cut, and lacks those on side 0
     * @param stopped are nodes that have said goodbye
     * @param unplugged are nodes that have lost their power
     * @param lasts is the time that passes after the step's checks
     */
    record Step(Map<Integer, Integer> sides, Set<Integer> stopped, Set<Integer> unplugged, Duration lasts) {

        static final Step WHOLE = new Step(Map.of(), Set.of(), Set.of(), Duration.ZERO);

        int sideOf(int site) {
            return sides.getOrDefault(site, 0);
        }

        boolean isOff(int node) {
            return stopped.contains(node) || unplugged.contains(node);
        }

        boolean hasEffectOf(Step other, int sites) {
            return stopped.equals(other.stopped)
                    && unplugged.equals(other.unplugged)
                    && IntStream.range(0, sites)
                            .allMatch(a -> IntStream.range(0, a)
                                    .allMatch(b -> (sideOf(a) == sideOf(b)) == (other.sideOf(a) == other.sideOf(b))));
        }

        @Override
        public String toString() {
            return "sides of sites " + new TreeMap<>(sides) + ", stopped " + new TreeSet<>(stopped) + ", unplugged "
                    + new TreeSet<>(unplugged) + ", for " + lasts;
        }
    }

    /** Half of the meshes have at most six nodes, because a cut hurts those most. */
    static PartitionPlan draw(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int size = 2 + random.nextInt(List.of(5, 5, 11, MAX_NODES - 1).get(random.nextInt(4)));
        boolean closed = random.nextBoolean();
        double publicShare = random.nextDouble();
        List<Site> sites = new ArrayList<>(List.of(new Site(Access.PUBLIC, 1)));
        for (int left = size - 1; left > 0; left -= sites.getLast().nodes()) {
            Access nat = random.nextInt(3) == 0 ? Access.NAT_THAT_CHANGES_PORTS : Access.NAT;
            sites.add(
                    random.nextDouble() < publicShare
                            ? new Site(Access.PUBLIC, 1)
                            : new Site(nat, Math.min(left, 1 + random.nextInt(3))));
        }
        List<Step> steps = new ArrayList<>();
        int changes = 1 + random.nextInt(4);
        for (Step last = Step.WHOLE; steps.size() < changes; ) {
            Step next = drawStep(last, sites.size(), size, random);
            if (!next.hasEffectOf(last, sites.size())) {
                steps.add(next);
                last = next;
            }
        }
        if (!steps.getLast().hasEffectOf(Step.WHOLE, sites.size())) {
            steps.add(Step.WHOLE);
        }
        return new PartitionPlan(seed, closed, List.copyOf(sites), List.copyOf(steps));
    }

    private static Step drawStep(Step last, int sites, int size, RandomGenerator random) {
        Map<Integer, Integer> sides = new HashMap<>(last.sides());
        Set<Integer> stopped = new HashSet<>(last.stopped());
        Set<Integer> unplugged = new HashSet<>(last.unplugged());
        switch (random.nextInt(last.hasEffectOf(Step.WHOLE, sites) ? 4 : 7)) {
            case 0 -> {
                int site = random.nextInt(sites);
                sides.put(site, 3 + site);
            }
            case 1 -> {
                int count = 2 + random.nextInt(2);
                IntStream.range(0, sites).forEach(site -> sides.put(site, random.nextInt(count)));
            }
            case 2 -> random.ints(1 + random.nextInt(1 + size / 3), 0, size).forEach(stopped::add);
            case 3 -> random.ints(1 + random.nextInt(1 + size / 3), 0, size).forEach(unplugged::add);
            case 4 -> sides.clear();
            case 5 ->
                IntStream.range(0, sites).filter(_ -> random.nextBoolean()).forEach(sides::remove);
            default -> {
                stopped.clear();
                unplugged.clear();
            }
        }
        return new Step(Map.copyOf(sides), Set.copyOf(stopped), Set.copyOf(unplugged), drawLength(size, random));
    }

    /** Link-states expire within half an hour, records within two hours, and roll entries and door lists within two days. */
    private static Duration drawLength(int size, RandomGenerator random) {
        int kind = random.nextInt(12);
        if (kind == 0 && size <= MAX_NODES_FOR_DAYS) {
            return Duration.ofHours(random.nextInt(49, 80));
        }
        if (kind < 3 && size <= MAX_NODES_FOR_HOURS) {
            return Duration.ofMinutes(random.nextInt(40, 200));
        }
        return Duration.ofSeconds(random.nextInt(kind < 7 ? 2_100 : 240));
    }

    int size() {
        return sites.stream().mapToInt(Site::nodes).sum();
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + (closed ? "a closed" : "an open") + " mesh of " + size() + " at " + sites;
    }
}
