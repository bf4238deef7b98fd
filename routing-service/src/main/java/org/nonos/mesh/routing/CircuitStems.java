package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.routing.path.Path;

/**
 * Holds all but the last hop of a visitor's next circuits to nodes, directories, introduction points and rendezvous points.
 * Each stem is built ahead and serves once.
 * A host uses none: its visitors could tell by the delay which nodes a stem has.
 */
final class CircuitStems {

    /** A zone's lookup takes as many, and a visit half of them. */
    private static final int STOCK = 6;

    /** Of those with two hops, for nodes and rendezvous points. Only those count that fitted the last visit, or the others would fill the stock. */
    private static final int SHORT_STOCK = 2;

    private static final int MAX_SHORT = 8;
    /** Each is built at a random time within this, so that its relays cannot match it with the request before. */
    private static final long MAX_DELAY_MILLIS = 8_000;

    private final long idleMillis;
    private final RandomGenerator random;
    private final List<CircuitBuild> ready = new ArrayList<>();
    private final PriorityQueue<Planned> planned = new PriorityQueue<>(Comparator.comparingLong(Planned::dueMillis));

    private record Planned(long dueMillis, int hops) {}

    CircuitStems(long idleMillis, RandomGenerator random) {
        this.idleMillis = idleMillis;
        this.random = random;
    }

    static boolean serve(CircuitRequest request, Path drawn) {
        boolean usual = switch (request.purpose) {
            case DIRECTORY, CLIENT_INTRODUCTION -> drawn.hops().size() == Path.FULL_HOPS + 1;
            case CLIENT_RENDEZVOUS -> drawn.hops().size() == Path.FULL_HOPS;
            case GENERAL -> request.path.isVisit() && drawn.hops().size() == Path.FULL_HOPS;
            default -> false;
        };
        return usual && request.path.hostedService().isEmpty() && request.fare.isOrdinary() && request.attempts == 1;
    }

    /** Only a request does this, so an idle node builds none. */
    void restock(int hops, Predicate<Path> fits, long building, long steadyMillis) {
        List<Path> standing = ready.stream()
                .map(it -> it.path)
                .filter(it -> it.hops().size() == hops)
                .toList();
        long stock = hops == Path.FULL_HOPS
                ? STOCK
                : Math.min(
                        MAX_SHORT,
                        SHORT_STOCK + standing.stream().filter(fits.negate()).count());
        long present = standing.size()
                + building
                + planned.stream().filter(it -> it.hops() == hops).count();
        for (; present < stock; present++) {
            planned.add(new Planned(steadyMillis + random.nextLong(MAX_DELAY_MILLIS), hops));
        }
    }

    /** The number of hops of each that is to be built now. */
    List<Integer> takeDue(long steadyMillis) {
        List<Integer> due = new ArrayList<>();
        while (!planned.isEmpty() && planned.element().dueMillis() <= steadyMillis) {
            due.add(planned.remove().hops());
        }
        return due;
    }

    void add(CircuitBuild stem) {
        ready.add(stem);
    }

    Optional<CircuitBuild> take(Predicate<Path> fits) {
        Optional<CircuitBuild> oldest = ready.stream()
                .filter(stem -> !stem.isPartlyProven() && fits.test(stem.path))
                .findFirst();
        oldest.ifPresent(ready::remove);
        return oldest;
    }

    /** Destroys the stems that have a relay of this silent path. */
    void dropSharing(Path silent, Effects<RoutingEffect> out) {
        for (CircuitBuild stem : List.copyOf(ready)) {
            if (!Collections.disjoint(stem.path.hops(), silent.relays())) {
                ready.remove(stem);
                out.add(new RoutingEffect.DestroyOrigin(stem.handle, CircuitEnd.UNANSWERED.code()));
            }
        }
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
        return Math.min(
                firstExpiryMillis(),
                planned.isEmpty() ? Long.MAX_VALUE : planned.element().dueMillis());
    }

    int size() {
        return ready.size();
    }

    void clear() {
        ready.clear();
    }
}
