package org.nonos.mesh.routing.path;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Subnet;

/** Gives each network one share of a draw, however many nodes it has. */
final class NetworkShares {
    /** Of all unverified nodes together: their addresses may be invented. */
    private static final double UNVERIFIED_SHARE = 0.25;

    private NetworkShares() {}

    /** A factor for the weight of each candidate; all 1 where none is verified. */
    static double[] of(List<Relay> candidates) {
        Map<Subnet, Integer> sizes = new HashMap<>();
        candidates.forEach(node -> node.verifiedNetwork().ifPresent(network -> sizes.merge(network, 1, Integer::sum)));
        int unverified = candidates.size()
                - sizes.values().stream().mapToInt(Integer::intValue).sum();
        double ofUnverified = sizes.isEmpty() ? 1 : UNVERIFIED_SHARE / unverified;
        return candidates.stream()
                .mapToDouble(node -> node.verifiedNetwork()
                        .map(sizes::get)
                        .map(size -> 1.0 / size)
                        .orElse(ofUnverified))
                .toArray();
    }

    /** A draw by these shares without replacement (Efraimidis and Spirakis, 2006). */
    static List<Relay> shuffled(List<Relay> candidates, RandomGenerator random) {
        double[] lots = Arrays.stream(of(candidates))
                .map(share -> random.nextExponential() / share)
                .toArray();
        return IntStream.range(0, lots.length)
                .boxed()
                .sorted(Comparator.comparingDouble(i -> lots[i]))
                .map(candidates::get)
                .toList();
    }
}
