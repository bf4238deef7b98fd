package org.nonos.mesh.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.handshake.CertifiedKeys;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.CircuitBuild.AskedHop;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.Vanguards;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.RelayPins;

/**
 * Builds circuits: one handshake with each hop, through those before it. What ends a circuit is told to trust, to the
 * guards and to the next choice of a path; whoever asked for it decides whether there is another try.
 */
final class CircuitBuilder {

    /** A hop is pinned, and its ML-DSA key has not signed the onion key that this node has or was given. */
    static final String UNCERTIFIED = "uncertified-onion-key";

    private final Nodes nodes;
    private final RelayPins pins;
    private final RelayEvidence evidence;
    private final Vanguards vanguards;
    private final CircuitHandshake handshake;
    private final AnchorChoice anchors;
    private final int keyBytes;
    private final BuildPace pace;
    private final SlowDestinations slow;
    private final SparedRelays spared;
    private final Map<Long, CircuitBuild> byHandle = new TreeMap<>();
    private final BuildHistory history = new BuildHistory();
    private long nextHandle;

    /** @param keyBytes key material of a hop */
    CircuitBuilder(
            Nodes nodes,
            RelayPins pins,
            RelayEvidence evidence,
            Vanguards vanguards,
            CircuitHandshake handshake,
            AnchorChoice anchors,
            int keyBytes,
            BuildPace pace,
            SlowDestinations slow,
            SparedRelays spared,
            long firstHandle) {
        this.nodes = nodes;
        this.pins = pins;
        this.evidence = evidence;
        this.vanguards = vanguards;
        this.handshake = handshake;
        this.anchors = anchors;
        this.keyBytes = keyBytes;
        this.pace = pace;
        this.slow = slow;
        this.spared = spared;
        this.nextHandle = firstHandle;
    }

    /** @param request who waits for the circuit; empty for one that is built ahead */
    Optional<BuildOutcome> start(
            Path path, CircuitFare fare, Optional<CircuitRequest> request, Clocks clocks, Effects<RoutingEffect> out) {
        return proceed(new CircuitBuild(nextHandle++, path, fare, request, clocks.steadyMillis()), clocks, out);
    }

    Optional<BuildOutcome> startStem(Path path, Clocks clocks, Effects<RoutingEffect> out) {
        CircuitBuild stem =
                new CircuitBuild(nextHandle++, path, CircuitFare.FREE, Optional.empty(), clocks.steadyMillis());
        stem.isStem = true;
        return proceed(stem, clocks, out);
    }

    Optional<BuildOutcome> proceed(CircuitBuild circuit, Clocks clocks, Effects<RoutingEffect> out) {
        byHandle.put(circuit.handle, circuit);
        return askNext(circuit, clocks, out);
    }

    private Optional<BuildOutcome> askNext(CircuitBuild circuit, Clocks clocks, Effects<RoutingEffect> out) {
        if (isRefuted(circuit, clocks)) {
            return failed(circuit, BuildFailure.own(UNCERTIFIED), true, clocks, out);
        }
        Optional<Relay> relay = nodes.hop(circuit.nextHop());
        if (relay.isEmpty()) {
            return failed(circuit, BuildFailure.own("hop-forgotten"), circuit.hopsDone > 0, clocks, out);
        }
        Optional<byte[]> key =
                relay.get().onionKey().filter(it -> pins.allows(circuit.nextHop(), it, clocks.wallMillis()));
        if (circuit.hopsDone > 0 && key.isEmpty()) {
            circuit.askedAtMillis = clocks.steadyMillis();
            out.add(new RoutingEffect.DialOrigin(circuit.handle, circuit.nextHop()));
            return Optional.empty();
        }
        if (key.isEmpty() && relay.get().hasOnionKey()) {
            return failed(circuit, BuildFailure.own(UNCERTIFIED), false, clocks, out);
        }
        return shakeHands(circuit, relay.get(), key.orElse(new byte[0]), clocks, out);
    }

    /** A hop may have been pinned since its handshake, which for a stem was minutes ago. */
    private boolean isRefuted(CircuitBuild circuit, Clocks clocks) {
        return pins.refutes(circuit.path.hops(), circuit.onionKeys, clocks.wallMillis());
    }

    /** Returns a hop at which a build is bound to fail until a new certificate or record arrives. */
    Optional<NodeId> uncertifiedHop(Path path, long nowMillis) {
        NodeId first = path.hops().getFirst();
        return nodes.hop(first)
                .flatMap(Relay::onionKey)
                .filter(key -> !pins.allows(first, key, nowMillis))
                .map(_ -> first)
                .or(() -> path.hops().stream()
                        .filter(hop -> pins.hasLapsed(hop, nowMillis))
                        .findFirst());
    }

    Optional<BuildOutcome> dialled(RoutingInput.OriginDialled dialled, Clocks clocks, Effects<RoutingEffect> out) {
        CircuitBuild circuit = byHandle.get(dialled.handle());
        if (circuit == null || circuit.asked != null) {
            return Optional.empty();
        }
        Optional<Relay> next = nodes.hop(circuit.nextHop());
        Optional<byte[]> key = next.flatMap(hop -> PeerRecords.onionKey(hop, dialled.record(), clocks.wallMillis()));
        if (key.isPresent() && !pins.allows(circuit.nextHop(), key.get(), clocks.wallMillis())) {
            return failed(circuit, BuildFailure.ofHop(UNCERTIFIED), true, clocks, out);
        }
        return key.isPresent()
                ? shakeHands(circuit, next.orElseThrow(), key.get(), clocks, out)
                : failed(circuit, BuildFailure.ofHop("dialled-record"), true, clocks, out);
    }

    private Optional<BuildOutcome> shakeHands(
            CircuitBuild circuit, Relay relay, byte[] onionKey, Clocks clocks, Effects<RoutingEffect> out) {

        VerificationString verification = anchors.of(relay, clocks.wallMillis());
        return switch (handshake.begin(circuit.nextHop(), onionKey, new byte[0], verification.bytes())) {
            case Decoded.Ok<CircuitHandshake.Pending>(CircuitHandshake.Pending pending) -> {
                circuit.asked = new AskedHop(pending, verification.proven(), CertifiedKeys.digestOf(onionKey));
                circuit.askedAtMillis = clocks.steadyMillis();
                out.add(request(circuit, new Envelope(Envelope.HYBRID, pending.request()).encode()));
                yield Optional.empty();
            }
            case Decoded.Refused<CircuitHandshake.Pending>(String code, String ignored) ->
                failed(circuit, BuildFailure.ofHop(code), circuit.hopsDone > 0, clocks, out);
        };
    }

    private static RoutingEffect request(CircuitBuild circuit, byte[] handshake) {
        return circuit.hopsDone == 0
                ? new RoutingEffect.CreateOrigin(circuit.handle, circuit.nextHop(), handshake)
                : new RoutingEffect.ExtendOrigin(circuit.handle, circuit.nextHop(), handshake);
    }

    /** @param extended whether a hop after the first has answered */
    Optional<BuildOutcome> answered(
            long handle, byte[] reply, boolean extended, Clocks clocks, Effects<RoutingEffect> out) {
        CircuitBuild circuit = byHandle.get(handle);
        AskedHop asked = circuit == null ? null : circuit.asked;
        if (circuit == null || asked == null || extended != circuit.hopsDone > 0) {
            return Optional.empty();
        }
        return switch (asked.handshake().finish(reply, keyBytes)) {
            case Decoded.Ok<CircuitHandshake.Finished>(CircuitHandshake.Finished finished) -> {
                // The late answers of one relay that was frozen must not put off the detours around the next one.
                if (!circuit.isStalled || circuit.wasDelayed) {
                    pace.hopAnswered(clocks.steadyMillis() - circuit.askedAtMillis, clocks.steadyMillis());
                }
                if (clocks.steadyMillis() - circuit.askedAtMillis < pace.quickMillis()) {
                    slow.wasQuick(circuit.nextHop());
                    spared.answeredQuickly(circuit.nextHop());
                } else {
                    noteDelay(circuit, clocks);
                }
                evidence.answered(circuit.nextHop());
                out.add(new RoutingEffect.InstallHop(handle, finished.keyMaterial()));
                circuit.answered(
                        asked.onionKey(),
                        asked.proven()
                                || anchors.isProvenBy(
                                        finished.message(),
                                        nodes.hop(circuit.nextHop()).flatMap(Relay::anchor),
                                        clocks.wallMillis()));
                yield circuit.isComplete() ? built(circuit, clocks, out) : askNext(circuit, clocks, out);
            }
            case Decoded.Refused<CircuitHandshake.Finished>(String code, String ignored) ->
                failed(circuit, BuildFailure.ofHop(code), true, clocks, out);
        };
    }

    private void noteDelay(CircuitBuild circuit, Clocks clocks) {
        if (!circuit.wasDelayed && !circuit.isUntested && !pace.wasDelayedSince(circuit.askedAtMillis)) {
            spared.delayedBuild(circuit.nextHop(), clocks.steadyMillis());
        }
        circuit.wasDelayed = true;
    }

    private Optional<BuildOutcome> built(CircuitBuild circuit, Clocks clocks, Effects<RoutingEffect> out) {
        if (isRefuted(circuit, clocks)) {
            return failed(circuit, BuildFailure.own(UNCERTIFIED), true, clocks, out);
        }
        byHandle.remove(circuit.handle);
        history.add(true);
        pace.built();
        Path path = circuit.path;
        evidence.built(path, clocks);
        if (circuit.isStem) {
            return Optional.of(new BuildOutcome.Stem(circuit));
        }
        out.add(new RoutingEffect.OriginReady(circuit.handle, path, circuit.fare.order()));
        out.add(new RoutingEffect.Built(clocks.steadyMillis() - circuit.startedAtMillis));
        out.add(new RoutingEffect.Event(
                "circuit-ready",
                Map.of(
                        "handle", Long.toString(circuit.handle),
                        "hops", Integer.toString(path.hops().size()),
                        "path", names(path),
                        "anonymity", path.label())));
        return Optional.of(new BuildOutcome.Built(circuit.finished(clocks.steadyMillis()), circuit.request));
    }

    private static String names(Path path) {
        return String.join(
                ",", path.hops().stream().map(hop -> hop.onionAddress().text()).toList());
    }

    /** The gateway has closed it already. */
    Optional<BuildOutcome> closed(RoutingInput.CircuitClosed closed, Clocks clocks, Effects<RoutingEffect> out) {
        CircuitBuild circuit = byHandle.get(closed.handle());
        return circuit == null
                ? Optional.empty()
                : failed(circuit, BuildFailure.of(closed.end()), Math.max(0, closed.hop()), false, clocks, out);
    }

    /** The first circuit whose next hop did not answer in time; to be called until there is none. */
    Optional<BuildOutcome> late(Clocks clocks, Effects<RoutingEffect> out) {
        if (byHandle.isEmpty()) {
            return Optional.empty();
        }
        long hopMillis = pace.hopMillis(clocks.steadyMillis());
        return byHandle.values().stream()
                .filter(circuit ->
                        clocks.steadyMillis() - circuit.askedAtMillis >= timeoutMillis(circuit, hopMillis, clocks))
                .findFirst()
                .flatMap(circuit -> failed(circuit, BuildFailure.of(CircuitEnd.TIMEOUT), true, clocks, out));
    }

    /**
     * Silence more often means a dead link than a slow one, so only a fetch, which may have no other holder, waits longer for it at once.
     * Other requests do so on a retry, because each handshake that is given up costs the slow line two cells.
     */
    private long timeoutMillis(CircuitBuild circuit, long hopMillis, Clocks clocks) {
        NodeId last = circuit.path.destination();
        boolean isRetry = circuit.request.filter(it -> it.attempts > 1).isPresent();
        boolean isSlow = circuit.purpose() == CircuitPurpose.GENERAL || isRetry
                ? slow.contains(last, clocks)
                : slow.isProbedAsSlow(last, clocks);
        return circuit.awaitsDestination() && isSlow ? pace.maxHopMillis() : hopMillis;
    }

    /**
     * Returns each build once whose relay has been silent for unusually long. Such a build goes on, and nobody is blamed. A silent
     * destination does not count, because no other path avoids it.
     */
    List<CircuitBuild> takeStalled(long steadyMillis) {
        List<CircuitBuild> stalled = circuits()
                .filter(circuit -> !circuit.isStalled && (circuit.isUntested || !circuit.awaitsDestination()))
                .filter(circuit -> steadyMillis - circuit.askedAtMillis
                        >= pace.detourMillis(roundTripMillis(circuit), steadyMillis))
                .toList();
        stalled.forEach(circuit -> circuit.isStalled = true);
        return stalled;
    }

    /** Notes that another path is being tried because this build's next relay is silent. */
    void overtaken(CircuitBuild stalled, Clocks clocks) {
        stalled.isOvertaken = true;
        evidence.overtaken(stalled.path, stalled.purpose(), stalled.nextHop(), clocks);
    }

    private long roundTripMillis(CircuitBuild circuit) {
        return nodes.find(circuit.hop(0))
                .map(first -> first.rttMicros() / 1_000L)
                .orElse(0L);
    }

    /** @param tell whether the gateway must be told */
    private Optional<BuildOutcome> failed(
            CircuitBuild circuit, BuildFailure failure, boolean tell, Clocks clocks, Effects<RoutingEffect> out) {
        return failed(circuit, failure, circuit.hopsDone, tell, clocks, out);
    }

    /** @param hop which did not answer, from 0 */
    private Optional<BuildOutcome> failed(
            CircuitBuild circuit,
            BuildFailure failure,
            int hop,
            boolean tell,
            Clocks clocks,
            Effects<RoutingEffect> out) {
        byHandle.remove(circuit.handle);
        history.add(false);
        if (tell) {
            out.add(new RoutingEffect.DestroyOrigin(circuit.handle, failure.code()));
        }
        out.add(new RoutingEffect.BuildFailed(failure.code()));
        NodeId failedAt = circuit.hop(hop);
        boolean timedOut = failure.code().equals(CircuitEnd.TIMEOUT.code());
        boolean ownDelay = timedOut && pace.wasDelayedSince(circuit.askedAtMillis);
        if (timedOut) {
            pace.timedOut(ownDelay, clocks.steadyMillis());
            noteDelay(circuit, clocks);
            if (circuit.awaitsDestination()
                    && !circuit.isUntested
                    && !ownDelay
                    && !pace.isOverloaded(clocks.steadyMillis())) {
                slow.wasSilent(failedAt, clocks.steadyMillis());
            }
        }
        // One dead relay must not count twice against the guard.
        boolean counted = timedOut && circuit.request.filter(it -> it.repeated).isPresent();
        boolean ownDoing = failure.ownDoing() || ownDelay || counted;
        boolean withAnchor = circuit.asked != null && circuit.asked.proven() && hop == circuit.hopsDone;
        if (withAnchor && failure.refusal()) {
            // It may be the anchor that was too old: nobody's fault.
            anchors.refused(failedAt, clocks.wallMillis());
        } else {
            // This node, and a first hop that occurs again, are known to answer: the hop before may have made them look
            // silent.
            boolean answers = failedAt.equals(nodes.own().id())
                    || (hop > 0 && circuit.hopsDone > 0 && failedAt.equals(circuit.hop(0)));
            boolean outOfService = failure.code().equals(CircuitEnd.EXTEND_FAILED_SHUTTING_DOWN.code());
            evidence.failed(
                    circuit.path,
                    circuit.purpose(),
                    failedAt,
                    ownDoing || answers,
                    outOfService,
                    circuit.isOvertaken,
                    clocks,
                    out);
            if (hop == 1 && circuit.hopsDone == 1 && !ownDoing) {
                vanguards.failedAsSecondHop(failedAt, clocks.steadyMillis());
            }
        }
        return Optional.of(new BuildOutcome.Failed(circuit.path, circuit.request, failedAt, failure.code()));
    }

    void abandon(Predicate<CircuitRequest> unwanted, Effects<RoutingEffect> out) {
        circuits()
                .filter(circuit -> circuit.request.filter(unwanted).isPresent())
                .forEach(circuit -> {
                    byHandle.remove(circuit.handle);
                    out.add(new RoutingEffect.DestroyOrigin(circuit.handle, "finished"));
                });
    }

    void clear() {
        byHandle.clear();
    }

    int size() {
        return byHandle.size();
    }

    long stems(int hops) {
        return byHandle.values().stream()
                .filter(circuit -> circuit.isStem && circuit.path.hops().size() == hops)
                .count();
    }

    /** Without stems. */
    Stream<CircuitBuild> circuits() {
        return List.copyOf(byHandle.values()).stream().filter(circuit -> !circuit.isStem);
    }

    BuildHistory history() {
        return history;
    }
}
