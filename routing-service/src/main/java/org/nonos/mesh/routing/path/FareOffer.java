package org.nonos.mesh.routing.path;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.routing.topology.Branches;
import org.nonos.mesh.routing.topology.Relay;

/**
 * The relays that give precedence at one fare.
 *
 * @param allRelays whatever they ask
 * @param weightShare of the weight of all relays in the draw
 * @param branches of introducers that they hang from; a node of none counts as one
 * @param medianBytesPerSecond of those whose speed is known; else 0
 * @param busyRelays that ask more, as a relay does whose paid cells have had to wait
 */
public record FareOffer(
        int fare,
        int relays,
        int allRelays,
        double weightShare,
        int branches,
        long medianBytesPerSecond,
        int busyRelays) {

    static FareOffer of(int fare, List<Relay> all, ToDoubleFunction<Relay> weight, Weights weights) {
        List<Relay> taking = all.stream()
                .filter(node -> Fares.takes(node.lowestFare(), fare))
                .toList();
        double whole = all.stream().mapToDouble(weight).sum();
        long[] speeds = taking.stream()
                .mapToLong(weights::measuredBytesPerSecond)
                .filter(rate -> rate > 0)
                .sorted()
                .toArray();
        return new FareOffer(
                fare,
                taking.size(),
                all.size(),
                whole == 0 ? 1 : taking.stream().mapToDouble(weight).sum() / whole,
                (int) taking.stream()
                        .map(node -> weights.branches().of(node.id()).orElse(node.id()))
                        .distinct()
                        .count(),
                speeds.length == 0 ? 0 : speeds[speeds.length / 2],
                (int) all.stream().filter(node -> node.lowestFare() > fare).count());
    }

    /** Why a circuit at this fare would go free; empty where paying narrows the choice of relays little, or not at all. */
    public String obstacle() {
        return relays == allRelays || weightShare >= 0.5 && branches >= Branches.LEAST
                ? ""
                : "fare " + fare + " would leave you " + Plurals.count(relays, "relay") + " of " + allRelays;
    }
}
