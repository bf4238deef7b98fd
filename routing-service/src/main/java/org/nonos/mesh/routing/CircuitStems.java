package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.routing.path.Path;

/**
 * The first three hops of a visitor's next circuits to directories and introduction points, built ahead. Each serves once.
 * A host uses none: its visitors could tell by the delay which nodes a stem has.
 */
final class CircuitStems {

    /** A zone's lookup takes as many, and a visit half of them. */
    private static final int STOCK = 6;
    /** Each is built at a random time within this, so that its relays cannot match it with the request before. */
    private static final long MAX_DELAY_MILLIS = 8_000;

    private final long idleMillis;
    private final RandomGenerator random;
    private final List<CircuitBuild> ready = new ArrayList<>();
    private final PriorityQueue<Long> plannedMillis = new PriorityQueue<>();

    CircuitStems(long idleMillis, RandomGenerator random) {
        this.idleMillis = idleMillis;
        this.random = random;
    }

    static boolean serve(CircuitRequest request) {
        return (request.purpose == CircuitPurpose.DIRECTORY || request.purpose == CircuitPurpose.CLIENT_INTRODUCTION)
                && request.path.hostedService().isEmpty()
                && request.fare.isOrdinary()
                && request.attempts == 1;
    }

    /** Only a request does this, so an idle node builds none. */
    void restock(long building, long steadyMillis) {
        while (ready.size() + building + plannedMillis.size() < STOCK) {
            plannedMillis.add(steadyMillis + random.nextLong(MAX_DELAY_MILLIS));
        }
    }

    /** True once for each that is to be built. */
    boolean takeDue(long steadyMillis) {
        return !plannedMillis.isEmpty() && plannedMillis.element() <= steadyMillis && plannedMillis.poll() != null;
    }

    void add(CircuitBuild stem) {
        ready.add(stem);
    }

    Optional<CircuitBuild> take(Predicate<Path> fits) {
        Optional<CircuitBuild> oldest =
                ready.stream().filter(stem -> fits.test(stem.path)).findFirst();
        oldest.ifPresent(ready::remove);
        return oldest;
    }

    void closed(long handle) {
        ready.removeIf(stem -> stem.handle == handle);
    }

    void expire(long steadyMillis, Effects<RoutingEffect> out) {
        while (!ready.isEmpty() && steadyMillis >= firstExpiryMillis()) {
            out.add(new RoutingEffect.DestroyOrigin(ready.removeFirst().handle, "idle"));
        }
    }

    private long firstExpiryMillis() {
        return ready.isEmpty() ? Long.MAX_VALUE : ready.getFirst().startedAtMillis + idleMillis;
    }

    long dueAtMillis() {
        return Math.min(firstExpiryMillis(), plannedMillis.isEmpty() ? Long.MAX_VALUE : plannedMillis.element());
    }

    int size() {
        return ready.size();
    }

    void clear() {
        ready.clear();
    }
}
