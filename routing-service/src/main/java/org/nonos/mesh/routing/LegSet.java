package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.LegPaths;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathRequest;
import org.nonos.mesh.routing.path.Traffic;
import org.nonos.mesh.routing.path.TransferPaths;

/** Circuits for one transfer, under construction. */
final class LegSet {

    /** How long the other legs may take once one is ready. */
    private static final long PATIENCE_MILLIS = 2_000;

    final RoutingInput.AcquireSet request;
    final List<Leg> legs = new ArrayList<>();
    private final LegPaths paths;
    private final List<LentCircuit> givenEarly = new ArrayList<>();
    private long firstReadyAtMillis = Long.MAX_VALUE;

    LegSet(RoutingInput.AcquireSet request) {
        this.request = request;
        this.paths = new LegPaths(
                request.avoid(),
                request.legs(),
                request.secrecy() == Secrecy.ANNOUNCED ? Traffic.ANNOUNCED_LEG : Traffic.LEG);
    }

    Leg add(TransferPaths transfers) {
        Leg leg = new Leg(nextPath(transfers));
        legs.add(leg);
        return leg;
    }

    private PathRequest nextPath(TransferPaths transfers) {
        List<NodeId> destinations = request.destinations();
        NodeId destination = destinations.get(legs.size() % destinations.size());
        if (request.place().transfer() != 0) {
            return transfers.leg(request.place(), destination, request.hostedService());
        }
        // Legs keep the guards out of their middle hops, which a hidden service's many circuits would show.
        boolean single = request.purpose() != CircuitPurpose.GENERAL
                && request.legs() == 1
                && request.avoid().isEmpty();
        return single ? new PathRequest.Single(destination, Set.of(), request.hostedService()) : paths.add(destination);
    }

    /** One circuit of the set: wanted, then lent or refused. */
    static final class Leg implements Borrower {

        final PathRequest path;
        private @Nullable Decoded<LentCircuit> answer;

        private Leg(PathRequest path) {
            this.path = path;
        }

        @Override
        public void answer(Decoded<LentCircuit> of, Effects<RoutingEffect> out) {
            answer = of;
        }

        boolean isOpen() {
            return answer == null;
        }

        boolean isHeldBack() {
            return answer instanceof Decoded.Refused<LentCircuit>(String code, var _)
                    && code.equals(Secrecy.SHORT_PATH);
        }

        Optional<LentCircuit> lent() {
            return Optional.ofNullable(answer).flatMap(Decoded::asOptional);
        }

        Optional<Decoded<LentSet>> refusal() {
            return answer instanceof Decoded.Refused<LentCircuit>(String code, String sentence)
                    ? Optional.of(Decoded.refused(code, sentence))
                    : Optional.empty();
        }
    }

    /** Further legs to one node gain nothing on a slow line. Refuses those that are not ready, and returns them. */
    List<Leg> giveUpSurplus(Predicate<NodeId> slow, Predicate<Leg> hopeless) {
        Set<NodeId> reached = legs.stream()
                .filter(leg -> leg.lent().isPresent())
                .map(leg -> leg.path.destination())
                .collect(Collectors.toCollection(HashSet::new));
        List<Leg> surplus = new ArrayList<>();
        for (Leg leg : legs) {
            if (leg.isOpen()
                    && !hopeless.test(leg)
                    && !reached.add(leg.path.destination())
                    && slow.test(leg.path.destination())) {
                leg.answer = Decoded.refused("busy", "the line is too slow for a further leg");
                surplus.add(leg);
            }
        }
        return surplus;
    }

    /** @param hopeless whether a leg that is open has no path at present */
    boolean isSettled(Predicate<Leg> hopeless, long steadyMillis) {
        boolean anyReady = legs.stream().anyMatch(leg -> leg.lent().isPresent());
        firstReadyAtMillis = anyReady ? Math.min(firstReadyAtMillis, steadyMillis) : firstReadyAtMillis;
        boolean waitedEnough = anyReady && steadyMillis - firstReadyAtMillis >= PATIENCE_MILLIS;
        boolean hasAnswer = anyReady || legs.stream().anyMatch(Leg::isHeldBack);
        return waitedEnough || legs.stream().noneMatch(leg -> leg.isOpen() && !(hasAnswer && hopeless.test(leg)));
    }

    /** Those that are ready, and that the asker does not have yet. */
    List<LentCircuit> held() {
        return legs.stream()
                .flatMap(leg -> leg.lent().stream())
                .filter(lent -> !givenEarly.contains(lent))
                .toList();
    }

    void giveEarly(Effects<RoutingEffect> out) {
        request.early()
                .ifPresent(to -> held().forEach(lent -> {
                    givenEarly.add(lent);
                    out.add(new RoutingEffect.Acquired(to, Decoded.ok(lent)));
                }));
    }

    /** @param stands whether a leg that was lent is there still: it may have died while the others were built */
    Decoded<LentSet> answer(Predicate<LentCircuit> stands) {
        List<LentCircuit> ready = held().stream().filter(stands).toList();
        List<Path> all = Stream.concat(givenEarly.stream(), ready.stream())
                .map(LentCircuit::path)
                .toList();
        if (!all.isEmpty()) {
            return Decoded.ok(new LentSet(ready, LegPaths.disjointness(all, request.legs())));
        }
        return legs.stream()
                .flatMap(leg -> leg.refusal().stream())
                .findFirst()
                .orElseGet(() -> Decoded.refused("build-failed", "the circuits closed before the set was whole"));
    }
}
