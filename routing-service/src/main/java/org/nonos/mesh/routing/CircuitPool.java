package org.nonos.mesh.routing;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathRequest;
import org.nonos.mesh.routing.path.PathSelection;
import org.nonos.mesh.routing.path.ShortPathRule;
import org.nonos.mesh.routing.path.Traffic;
import org.nonos.mesh.routing.topology.RelayPins;

/** The circuits that stand: lent to one user at a time, kept for the next, drained and destroyed when old. */
final class CircuitPool {

    /** A draining circuit without streams is destroyed after this: its user had time to open one. */
    private static final long DRAIN_GRACE_MILLIS = 10_000;

    /** The streams of a short circuit may take this long to end once a longer path exists. Their users then ask for a new circuit. */
    private static final long REPLACE_GRACE_MILLIS = 5_000;

    /** By this time a frozen relay has left the map, so a detour gives way if the map still has a longer path. */
    private static final long DETOUR_MILLIS = 30_000;

    /** On a slow line, the circuit of a leg waits this long for the next fetch, or for the retry of a lookup that it came too late for. */
    private static final long SLOW_LINE_IDLE_MILLIS = 15_000;

    private final RoutingLimits limits;
    private final RelayPins pins;
    private final ShortPathRule rule;
    private final PathSelection paths;
    private final SpareDemand spares;
    private final RelayEvidence evidence;
    private final BuildPace pace;
    private final SparedRelays spared;
    private final Map<Long, OriginCircuit> byHandle = new TreeMap<>();

    CircuitPool(
            RoutingLimits limits,
            RelayPins pins,
            PathSelection paths,
            ShortPathRule rule,
            SpareDemand spares,
            RelayEvidence evidence,
            BuildPace pace,
            SparedRelays spared) {
        this.pace = pace;
        this.spared = spared;
        this.limits = limits;
        this.pins = pins;
        this.paths = paths;
        this.rule = rule;
        this.spares = spares;
        this.evidence = evidence;
    }

    /** @param hopsOffered how many hops the longest path had when this one was drawn, or 0 if that is not known */
    void add(OriginCircuit circuit, CircuitPurpose purpose, int hopsOffered) {
        circuit.purpose = purpose;
        circuit.hopsOffered = Math.max(circuit.path.hops().size(), hopsOffered);
        byHandle.put(circuit.handle, circuit);
    }

    /** Destroys the idle short circuits that will never be lent again, so that the status stops reporting their anonymity. */
    void dropOutdone(Clocks clocks, Effects<RoutingEffect> out) {
        circuits()
                .filter(circuit -> circuit.isIdle() && circuit.path.hops().size() < Path.FULL_HOPS)
                .filter(circuit -> paths.isOutdone(circuit.path, clocks.wallMillis()))
                .toList()
                .forEach(circuit -> destroy(circuit, "outdone", out));
    }

    /** Destroys the circuits that have a hop whose first certificate, which came after the handshake, names other onion keys. */
    void dropRefuted(Clocks clocks, Effects<RoutingEffect> out) {
        circuits()
                .filter(circuit -> pins.refutes(circuit.path.hops(), circuit.onionKeys, clocks.wallMillis()))
                .toList()
                .forEach(circuit -> destroy(circuit, CircuitBuilder.UNCERTIFIED, out));
    }

    Optional<Path> pathOf(long handle) {
        return Optional.ofNullable(byHandle.get(handle)).map(circuit -> circuit.path);
    }

    /** Destroys the idle circuits that have a relay of this silent path, because each would cost the next request another second. */
    void dropIdleSharing(Path silent, Effects<RoutingEffect> out) {
        circuits()
                .filter(circuit -> circuit.isIdle() && !Collections.disjoint(circuit.path.hops(), silent.relays()))
                .toList()
                .forEach(circuit -> destroy(circuit, CircuitEnd.UNANSWERED.code(), out));
    }

    /** Destroys the circuits that legs have left. On a slow line, the key cycles of each would take 3 % of 64 kbit/s for minutes. */
    void dropIdleLegs(long steadyMillis, Effects<RoutingEffect> out) {
        circuits()
                .filter(circuit -> circuit.traffic == Traffic.LEG || circuit.traffic == Traffic.ANNOUNCED_LEG)
                .filter(circuit -> circuit.state instanceof CircuitState.Idle(long sinceMillis)
                        && steadyMillis - sinceMillis >= SLOW_LINE_IDLE_MILLIS)
                .toList()
                .forEach(circuit -> destroy(circuit, "idle", out));
    }

    /** Notes that all hops of a path have answered, so that detours around them are replaced. */
    void answered(Path path) {
        circuits()
                .filter(circuit -> !Collections.disjoint(circuit.avoided, path.hops()))
                .forEach(CircuitPool::endDetour);
    }

    private static void endDetour(OriginCircuit circuit) {
        circuit.avoided = Set.of();
        circuit.hopsOffered = circuit.path.hops().size();
    }

    void clear() {
        byHandle.clear();
    }

    int size() {
        return byHandle.size();
    }

    Stream<OriginCircuit> circuits() {
        return byHandle.values().stream();
    }

    // Lending

    /** An idle circuit that serves; one that hides less than a new one would does not. A fare that the operator has ordered gets a circuit of its own. */
    Optional<LentCircuit> lend(
            PathRequest request, CircuitPurpose purpose, Secrecy secrecy, FareOrder fare, Clocks clocks) {
        if (purpose != CircuitPurpose.GENERAL || !fare.isOrdinary()) {
            return Optional.empty();
        }
        Predicate<Path> serves = paths.serving(request, clocks.wallMillis());
        Set<NodeId> slow = secrecy == Secrecy.HIDDEN ? Set.of() : spared.slowPeers(clocks.steadyMillis());
        return circuits()
                .filter(OriginCircuit::isIdle)
                .filter(circuit -> !isOld(circuit, clocks))
                .filter(circuit -> circuit.traffic == null || circuit.traffic == request.traffic())
                .filter(circuit -> serves.test(circuit.path))
                .filter(circuit -> !paths.canDoWithout(slow, circuit.path, clocks.wallMillis()))
                .filter(circuit -> !circuit.path.isShort()
                        || !rule.forbidsShortPath(request, purpose, secrecy, clocks.wallMillis()))
                .min(Comparator.comparing((OriginCircuit circuit) -> circuit.path, Path.BY_ANONYMITY)
                        .thenComparingLong(circuit -> circuit.createdAtMillis))
                .filter(circuit -> !paths.isOutdone(circuit.path, clocks.wallMillis()))
                .map(circuit -> lend(circuit, request, clocks));
    }

    LentCircuit lend(OriginCircuit circuit, PathRequest request, Clocks clocks) {
        request.take(circuit.path);
        circuit.traffic = request.traffic();
        circuit.state = new CircuitState.Lent();
        circuit.firstAnswer.lent();
        wantSpare(circuit, clocks.steadyMillis());
        long createdAtMillis = clocks.wallMillis() - circuit.ageMillis(clocks.steadyMillis());
        return new LentCircuit(
                circuit.handle,
                circuit.path,
                createdAtMillis + softLifeMillis(),
                createdAtMillis + limits.circuitLifeMillis(),
                circuit.fare);
    }

    private void wantSpare(OriginCircuit circuit, long steadyMillis) {
        // A public fetch keeps its legs, and its spares would double the handshakes of a crowd.
        if (circuit.isReusable() && circuit.traffic != Traffic.ANNOUNCED_LEG) {
            spares.wanted(circuit.path.destination(), steadyMillis);
        }
    }

    /** The circuit is there and lent. */
    boolean isLent(long handle) {
        OriginCircuit circuit = byHandle.get(handle);
        return circuit != null && !circuit.isIdle();
    }

    /** From here on a circuit is lent no more, so that its user has time before it ends. */
    private long softLifeMillis() {
        return limits.circuitLifeMillis() * 8 / 10;
    }

    private boolean isOld(OriginCircuit circuit, Clocks clocks) {
        return circuit.hopStops || circuit.ageMillis(clocks.steadyMillis()) >= softLifeMillis();
    }

    // Back from the user

    void release(RoutingInput.Release release, Clocks clocks, Effects<RoutingEffect> out) {
        OriginCircuit circuit = byHandle.get(release.handle());
        if (circuit == null || circuit.isIdle()) {
            return;
        }
        evidence.released(circuit, release, clocks, out);
        circuit.state = new CircuitState.Idle(clocks.steadyMillis());
        if (release.outcome() != CircuitOutcome.WORKED) {
            destroy(circuit, "stream-failed", out);
        } else if (!circuit.isReusable()
                || !circuit.fare.order().isOrdinary()
                || isOld(circuit, clocks)
                || idleTo(circuit.path.destination()) > limits.idlePerDestination()) {
            destroy(circuit, "finished", out);
        }
    }

    /** Nobody waits for it; it is kept if it is reusable, unless it would pay by another's order. */
    void unwanted(OriginCircuit circuit, Effects<RoutingEffect> out) {
        if (!circuit.isReusable() || !circuit.fare.order().isOrdinary()) {
            destroy(circuit, "finished", out);
        }
    }

    private long idleTo(NodeId destination) {
        return circuits()
                .filter(OriginCircuit::isIdle)
                .filter(circuit -> circuit.path.destination().equals(destination))
                .count();
    }

    // What the gateway says

    void closed(RoutingInput.CircuitClosed closed, Clocks clocks, Effects<RoutingEffect> out) {
        OriginCircuit circuit = byHandle.remove(closed.handle());
        if (circuit != null) {
            evidence.closed(circuit, closed.end(), clocks);
            out.add(closedEvent(circuit, closed.end().code()));
        }
    }

    void withheld(RoutingInput.FareWithheld withheld, Clocks clocks, Effects<RoutingEffect> out) {
        OriginCircuit circuit = byHandle.get(withheld.handle());
        if (circuit != null) {
            evidence.withheld(circuit.path, withheld.hop(), clocks);
            out.add(new RoutingEffect.Refused("fare-withheld"));
        }
    }

    /** Brings the circuit's soft end forward to now. */
    void hopStops(RoutingInput.CircuitDraining draining, Clocks clocks, Effects<RoutingEffect> out) {
        OriginCircuit circuit = byHandle.get(draining.handle());
        if (circuit != null) {
            evidence.stops(circuit.path, draining.hop(), clocks);
            circuit.hopStops = true;
            age(circuit, clocks, out);
        }
    }

    /** Returns whether {@link #dueAtMillis} may have become earlier. */
    boolean used(RoutingInput.CircuitUse use, Clocks clocks, Effects<RoutingEffect> out) {
        OriginCircuit circuit = byHandle.get(use.handle());
        if (circuit == null) {
            return false;
        }
        circuit.use = use;
        evidence.used(circuit, clocks, out);
        if (circuit.firstAnswer.arrives(use, clocks.steadyMillis())) {
            evidence.carried(circuit, clocks);
        }
        return circuit.firstAnswer.isAwaited();
    }

    // Time

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        List.copyOf(byHandle.values()).forEach(circuit -> age(circuit, clocks, out));
    }

    /** When {@link #tick} has something to do, on the steady clock. */
    long dueAtMillis() {
        long due = Long.MAX_VALUE;
        for (OriginCircuit circuit : byHandle.values()) {
            long oldAtMillis = circuit.createdAtMillis + softLifeMillis();
            long own = switch (circuit.state) {
                case CircuitState.Idle(long sinceMillis) -> Math.min(oldAtMillis, sinceMillis + limits.idleMillis());
                case CircuitState.Lent _, CircuitState.Draining _ -> oldAtMillis;
            };
            due = Math.min(due, Math.min(own, circuit.firstAnswer.dueAtMillis()));
            due = Math.min(due, circuit.replaceAtMillis);
        }
        return due;
    }

    private void age(OriginCircuit circuit, Clocks clocks, Effects<RoutingEffect> out) {
        if (paths.isBanned(circuit.path) && !circuit.purpose.acceptsBanned()) {
            destroy(circuit, "banned", out);
            return;
        }
        long steadyMillis = clocks.steadyMillis();
        if (circuit.ageMillis(steadyMillis) >= limits.circuitLifeMillis()) {
            destroy(circuit, "lifetime", out);
            return;
        }
        if (!circuit.avoided.isEmpty() && circuit.ageMillis(steadyMillis) >= DETOUR_MILLIS) {
            endDetour(circuit);
        }
        if (circuit.path.isShort() && isDueForReplacement(circuit, clocks)) {
            destroy(circuit, "outdone", out);
            return;
        }
        long graceMillis = pace.stretch(FirstAnswer.TIMEOUT_MILLIS, steadyMillis) - FirstAnswer.TIMEOUT_MILLIS;
        if (circuit.firstAnswer.timesOut(steadyMillis - graceMillis)) {
            evidence.stalled(circuit, clocks);
        }
        switch (circuit.state) {
            case CircuitState.Idle(long sinceMillis) -> {
                if (paths.isDistrusted(circuit.path)) {
                    destroy(circuit, "distrusted", out);
                } else if (steadyMillis - sinceMillis >= limits.idleMillis() || isOld(circuit, clocks)) {
                    destroy(circuit, "idle", out);
                }
            }
            case CircuitState.Lent() -> {
                if (isOld(circuit, clocks)) {
                    drain(circuit, steadyMillis, out);
                }
            }
            case CircuitState.Draining(long sinceMillis) -> {
                if (steadyMillis - sinceMillis >= DRAIN_GRACE_MILLIS && circuit.use.openStreams() == 0) {
                    destroy(circuit, "drained", out);
                }
            }
        }
    }

    /** A longer path that existed when the circuit was drawn did not suit its request, and would not suit the next either. */
    private boolean isDueForReplacement(OriginCircuit circuit, Clocks clocks) {
        if (rule.hopsOffered(circuit.path.destination(), circuit.purpose, clocks.wallMillis()) <= circuit.hopsOffered) {
            circuit.replaceAtMillis = Long.MAX_VALUE;
            return false;
        }
        circuit.replaceAtMillis = Math.min(circuit.replaceAtMillis, clocks.steadyMillis() + REPLACE_GRACE_MILLIS);
        return circuit.isIdle() || clocks.steadyMillis() >= circuit.replaceAtMillis;
    }

    /** Its successor is built ahead. */
    private void drain(OriginCircuit circuit, long steadyMillis, Effects<RoutingEffect> out) {
        circuit.state = new CircuitState.Draining(steadyMillis);
        wantSpare(circuit, steadyMillis);
        out.add(new RoutingEffect.Event("circuit-draining", Map.of("handle", Long.toString(circuit.handle))));
    }

    /** Destroys the circuit that has been idle for longest, if there is one. */
    void makeRoom(Effects<RoutingEffect> out) {
        circuits()
                .filter(OriginCircuit::isIdle)
                .min(Comparator.comparingLong(OriginCircuit::idleSinceMillis))
                .ifPresent(circuit -> destroy(circuit, "room", out));
    }

    private void destroy(OriginCircuit circuit, String reason, Effects<RoutingEffect> out) {
        byHandle.remove(circuit.handle);
        out.add(new RoutingEffect.DestroyOrigin(circuit.handle, reason));
        out.add(closedEvent(circuit, reason));
    }

    private static RoutingEffect closedEvent(OriginCircuit circuit, String reason) {
        return new RoutingEffect.Event(
                "circuit-closed", Map.of("handle", Long.toString(circuit.handle), "reason", reason));
    }
}
