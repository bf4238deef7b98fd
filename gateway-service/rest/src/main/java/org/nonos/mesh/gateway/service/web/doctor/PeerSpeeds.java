package org.nonos.mesh.gateway.service.web.doctor;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.protocol.text.Plurals;

/**
 * Tells a slow relay from a slow line of this node. All peers share this node's line, so one quick peer shows that the line is not to blame.
 *
 * @param roundTripMillis has the linked peers by their onion addresses
 * @param bytesPerSecond has the members that were asked a moment ago, with 0 for those that have given no result
 */
record PeerSpeeds(
        Map<String, Integer> roundTripMillis, Map<String, Integer> bytesPerSecond, UnaryOperator<String> names) {
    static final String SLOW_RELAY_REMEDY =
            "Check the line and the load of that node. Until it is repaired, you can avoid it with mesh peers ban.";

    private static final int SLOW_ROUND_TRIP_MILLIS = 300;
    private static final int SLOW_BYTES_PER_SECOND = 500_000;
    private static final int CLEAR_FACTOR = 4;

    /** Returns the result of the last measurement, if there is one. */
    Optional<CheckJson> check() {
        List<Integer> rates =
                bytesPerSecond.values().stream().filter(rate -> rate > 0).toList();
        if (rates.isEmpty()) {
            return Optional.empty();
        }
        String slow = bytesPerSecond.keySet().stream()
                .sorted()
                .flatMap(it -> slowRate(it).stream())
                .collect(Collectors.joining(" "));
        if (!slow.isEmpty()) {
            return Optional.of(new CheckJson("relays", slow + unmeasured(), SLOW_RELAY_REMEDY));
        }
        return Optional.of(new CheckJson(
                "relays",
                "This node has measured " + Plurals.count(rates.size(), "member") + ", and receives at least "
                        + DiskRoom.text(Collections.min(rates)) + "/s from each." + unmeasured(),
                rates.size() > 1 && fastestRate() < SLOW_BYTES_PER_SECOND
                        ? "All of them are slow, so check this machine's own connection."
                        : ""));
    }

    /** A very slow member is the likeliest to give no result, so it must not pass as healthy. */
    private String unmeasured() {
        String members = bytesPerSecond.entrySet().stream()
                .filter(it -> it.getValue() == 0)
                .map(it -> names.apply(it.getKey()))
                .sorted()
                .collect(Collectors.joining(", "));
        return members.isEmpty()
                ? ""
                : " No result came from " + members
                        + ". Such a member is very slow or busy, or sends no probes. Try again in half a minute.";
    }

    /** Returns a sentence that names the peer, if it is clearly slower than another one. */
    Optional<String> slowness(String peer) {
        int millis = roundTripMillis.getOrDefault(peer, 0);
        return slowRate(peer)
                .or(() -> Optional.of("The node " + names.apply(peer) + " is congested or far away: it answers after "
                                + millis + " ms or more, and another peer after " + quickestMillis() + " ms.")
                        .filter(_ -> millis >= SLOW_ROUND_TRIP_MILLIS && millis > CLEAR_FACTOR * quickestMillis()));
    }

    private Optional<String> slowRate(String peer) {
        return Optional.ofNullable(bytesPerSecond.get(peer))
                .filter(rate -> rate > 0 && rate < SLOW_BYTES_PER_SECOND && CLEAR_FACTOR * rate < fastestRate())
                .map(rate -> "The node " + names.apply(peer) + " is slow: it sends " + DiskRoom.text(rate)
                        + "/s, and another member sends " + DiskRoom.text(fastestRate()) + "/s.");
    }

    /** Returns a sentence if no peer answers quickly. */
    Optional<String> ownSlowness() {
        return Optional.of(
                        roundTripMillis.size() == 1
                                ? "The only peer answers after " + quickestMillis()
                                        + " ms, so its connection or this machine's is slow or congested."
                                : "Even the quickest peer answers after " + quickestMillis()
                                        + " ms, so this machine's own connection is slow or congested.")
                .filter(_ -> quickestMillis() >= SLOW_ROUND_TRIP_MILLIS);
    }

    private int quickestMillis() {
        return roundTripMillis.values().stream().min(Integer::compare).orElse(0);
    }

    private int fastestRate() {
        return Collections.max(bytesPerSecond.values());
    }
}
