package org.nonos.mesh.routing;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.FullPaths;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathRequest;
import org.nonos.mesh.routing.path.PathSelection;
import org.nonos.mesh.routing.path.ShortPathRule;
import org.nonos.mesh.routing.path.Traffic;

/**
 * Who wants a circuit: served from the pool, else by a new one, tried over other relays when it fails. Where requests
 * are to be expected, circuits are built ahead.
 */
final class CircuitRequests {

    /** How long a request prefers waiting to a short path, while nodes are known whose link-states are still to come. */
    private static final long PATIENCE_MILLIS = 3_000;

    private static final long TICK_MILLIS = 250;

    private static final long SPARE_RETRY_MILLIS = 2_000;

    private final RoutingLimits limits;
    private final CircuitRefusals refusals;
    private final PathSelection paths;
    private final FullPaths fullPaths;
    private final ShortPathRule rule;
    private final Detours detours;
    private final HeldBackWork heldBack;
    private final FareMarket market;
    private final CircuitPool pool;
    private final CircuitBuilder builder;
    private final SpareDemand spares;
    private final CircuitStems stems;
    private final BuildPace pace;
    private final SlowDestinations slow;
    private final SparedRelays spared;
    private final Set<CircuitRequest> waiting = new LinkedHashSet<>();
    private boolean lineUp;
    private long tickDueAtMillis = Long.MAX_VALUE;
    private long bypassedUntilMillis = Long.MIN_VALUE;

    CircuitRequests(
            RoutingLimits limits,
            CircuitRefusals refusals,
            PathSelection paths,
            FullPaths fullPaths,
            ShortPathRule rule,
            HeldBackWork heldBack,
            FareMarket market,
            CircuitPool pool,
            CircuitBuilder builder,
            SpareDemand spares,
            CircuitStems stems,
            BuildPace pace,
            SlowDestinations slow,
            SparedRelays spared) {
        this.slow = slow;
        this.spared = spared;
        this.pace = pace;
        this.stems = stems;
        this.limits = limits;
        this.refusals = refusals;
        this.paths = paths;
        this.fullPaths = fullPaths;
        this.rule = rule;
        this.detours = new Detours(paths, rule);
        this.heldBack = heldBack;
        this.market = market;
        this.pool = pool;
        this.builder = builder;
        this.spares = spares;
    }

    // Requests

    void acquire(
            PathRequest path,
            CircuitPurpose purpose,
            Secrecy secrecy,
            FareOrder fare,
            Borrower borrower,
            Clocks clocks,
            Effects<RoutingEffect> out) {
        Optional<Decoded<LentCircuit>> atOnce = refusal(path.destination(), purpose)
                .or(() -> pool.lend(path, purpose, secrecy, fare, clocks).map(Decoded::ok));
        if (atOnce.isPresent()) {
            borrower.answer(atOnce.get(), out);
            return;
        }
        CircuitRequest request = new CircuitRequest(
                path,
                purpose,
                secrecy,
                fare,
                borrower,
                clocks.steadyMillis() + limits.acquireMillis(),
                clocks.steadyMillis() + Math.min(PATIENCE_MILLIS, limits.hopMillis()));
        request.prolonged = slow.isProbedAsSlow(path.destination(), clocks);
        waiting.add(request);
        if (purpose == CircuitPurpose.DIRECT) {
            paths.toDial(path.destination())
                    .ifPresent(node -> out.add(new RoutingEffect.Dial(node.id(), node.endpoints())));
        }
        build(request, clocks, out);
    }

    private Optional<Decoded<LentCircuit>> refusal(NodeId destination, CircuitPurpose purpose) {
        return refusals.of(destination, purpose)
                .or(() -> waiting.size() < limits.maxWaiting()
                        ? Optional.empty()
                        : Optional.of(CircuitRefusals.busy(waiting.size())));
    }

    /** Who waited has gone; what is being built for it may still serve another. */
    void cancel(Predicate<Borrower> gone) {
        waiting.removeIf(request -> gone.test(request.borrower));
    }

    /** The request waits because the mesh, as it is known, has no path for it. */
    boolean hasNoPath(Borrower borrower) {
        return waiting.stream().anyMatch(request -> request.borrower.equals(borrower) && request.hasNoPath());
    }

    int waiting() {
        return waiting.size();
    }

    // Building

    private void build(CircuitRequest request, Clocks clocks, Effects<RoutingEffect> out) {
        boolean paused = clocks.steadyMillis() < request.nextAttemptMillis;
        if (!lineUp || paused || !hasTurn(request, clocks)) {
            return;
        }
        if (isFull()) {
            pool.makeRoom(out);
        }
        if (request.attempts == 0 && Detours.serve(request)) {
            request.failedAt.addAll(spared.onWayTo(request.path.destination(), clocks.steadyMillis()));
        }
        CircuitFare fare = market.fareFor(request.fare, clocks.wallMillis());
        if (repeat(request, fare, clocks, out)
                || (detours.isNeeded(request, clocks.steadyMillis()) && startDetour(request, clocks, out))) {
            return;
        }
        Optional<Path> path = paths.choose(
                request.path,
                request.purpose,
                rule.drawsShortPaths(request.secrecy),
                fare.order().fare(),
                request.failedAt,
                Set.of(),
                present(),
                clocks);
        boolean patient = clocks.steadyMillis() < request.patientUntilMillis;
        if (wouldHideLess(request, path, clocks)) {
            request.failed(CircuitRefusals.SHORT_PATH);
            if (!patient) {
                holdBack(request, clocks, out);
            }
            return;
        }
        if (path.isEmpty()
                && paths.isSelf(request.path.destination())
                && paths.isSmallMesh()
                && !(patient && paths.awaitsLinkStates(clocks.wallMillis()))) {
            refuseSelf(request, clocks, out);
            return;
        }
        if (path.isEmpty() || isFull()) {
            request.failed(path.isEmpty() ? "no-path" : "busy");
            if (path.isEmpty() && !patient) {
                // A search in vain is the most expensive one.
                pause(request, clocks);
            }
            return;
        }
        Optional<NodeId> uncertified = builder.uncertifiedHop(path.get(), clocks.wallMillis());
        if (uncertified.isPresent()) {
            // After a long absence the certificates arrive within seconds, so this costs no attempt.
            request.failed(CircuitBuilder.UNCERTIFIED);
            uncertified.filter(hop -> !hop.equals(request.path.destination())).ifPresent(request.failedAt::add);
            pause(request, clocks);
            return;
        }
        boolean hasTimeToSpare = clocks.steadyMillis() < request.deadlineMillis - limits.hopMillis();
        if ((patient && paths.isWorthWaiting(path.get(), clocks))
                || (hasTimeToSpare && paths.awaitsDestinationsList(path.get(), clocks))) {
            return;
        }
        if (path.get().isShort()) {
            request.hopsOffered = rule.hopsOffered(request.path.destination(), request.purpose, clocks.wallMillis());
        }
        request.attempts++;

        request.building = true;
        Path chosen = fare.order().fare() == 0
                ? paths.spread(path.get(), request.path, request.failedAt, announcedLegs(), clocks)
                : path.get();
        settle(start(request, chosen, fare, clocks, out), clocks, out);
    }

    /** Returns whether a path around the request's silent relays is being built. */
    private boolean startDetour(CircuitRequest request, Clocks clocks, Effects<RoutingEffect> out) {
        if (isFull() || isAtLimit(clocks)) {
            return false;
        }
        CircuitFare fare = market.fareFor(request.fare, clocks.wallMillis());
        Optional<Path> around = detours.find(request, fare.order().fare(), present(), clocks)
                .filter(path ->
                        builder.uncertifiedHop(path, clocks.wallMillis()).isEmpty());
        around.ifPresent(path -> {
            request.hopsOffered = rule.hopsOffered(request.path.destination(), request.purpose, clocks.wallMillis());
            request.attempts++;
            request.building = true;
            settle(builder.start(path, fare, Optional.of(request), clocks, out), clocks, out);
        });
        return around.isPresent();
    }

    /** The stalled build goes on beside the new one, and the first to finish serves the request. */
    private void overtake(CircuitBuild stalled, Clocks clocks, Effects<RoutingEffect> out) {
        stalled.request
                .filter(request -> waiting.contains(request)
                        && Detours.serve(request)
                        && request.attempts < limits.buildAttempts())
                .ifPresent(request -> {
                    if (stalled.isUntested) {
                        stems.dropSharing(stalled.path, out);
                    } else {
                        builder.overtaken(stalled, clocks);
                        detours.avoid(stalled.nextHop(), request, clocks.steadyMillis());
                    }
                    startDetour(request, clocks, out);
                });
    }

    private boolean isBuilding(CircuitRequest request) {
        return builder.circuits().anyMatch(circuit -> circuit.request.equals(Optional.of(request)));
    }

    /** Ends these requests and their builds. On a slow line, each further hop would cost half a second. */
    void abandon(Predicate<Borrower> unwanted, Effects<RoutingEffect> out) {
        cancel(unwanted);
        builder.abandon(request -> unwanted.test(request.borrower), out);
    }

    /** Returns whether this node's line or the destination's is too slow for more than one leg. */
    boolean isSlow(NodeId destination, Clocks clocks) {
        return pace.isLineSlow(clocks.steadyMillis()) || slow.contains(destination, clocks);
    }

    /** Returns whether the request's last path is being built once more. A short path is judged anew, and so is one with a banned or distrusted hop. */
    private boolean repeat(CircuitRequest request, CircuitFare fare, Clocks clocks, Effects<RoutingEffect> out) {
        Optional<Path> again = request.toRepeat.filter(
                path -> !path.isShort() && !isFull() && !paths.isBanned(path) && !paths.isDistrusted(path));
        request.toRepeat = Optional.empty();
        request.repeated = again.isPresent();
        again.ifPresent(path -> {
            request.attempts++;
            request.building = true;
            settle(builder.start(path, fare, Optional.of(request), clocks, out), clocks, out);
        });
        return again.isPresent();
    }

    /** A host that meets a visitor at its own node without a circuit answers so soon that the visitor can tell. */
    private boolean wouldHideLess(CircuitRequest request, Optional<Path> path, Clocks clocks) {
        boolean isShort = path.map(Path::isShort)
                .orElseGet(() -> request.purpose == CircuitPurpose.SERVICE_RENDEZVOUS
                        && paths.isSelf(request.path.destination())
                        && paths.isSmallMesh());
        return isShort && rule.forbidsShortPath(request.path, request.purpose, request.secrecy, clocks.wallMillis());
    }

    /** The borrower hears the reason at once, unless the map of the mesh is still incomplete and may yet show a full path. */
    private void holdBack(CircuitRequest request, Clocks clocks, Effects<RoutingEffect> out) {
        heldBack.note(request, clocks.steadyMillis());
        if (paths.awaitsLinkStates(clocks.wallMillis())) {
            pause(request, clocks);
        } else {
            waiting.remove(request);
            request.borrower.answer(refusals.shortPath(request), out);
        }
    }

    private Optional<BuildOutcome> start(
            CircuitRequest request, Path drawn, CircuitFare fare, Clocks clocks, Effects<RoutingEffect> out) {
        if (CircuitStems.serve(request, drawn)) {
            Predicate<Path> fits = paths.replacingRelaysOf(drawn, request.path.avoid(), clocks);
            Optional<CircuitBuild> stem = stems.take(fits.and(it -> Collections.disjoint(it.hops(), request.failedAt)));
            int hops = drawn.relays().size();
            stems.restock(hops, fits, builder.stems(hops), clocks.steadyMillis());
            if (stem.isPresent()) {
                Path whole = drawn.over(stem.get().path);
                return builder.proceed(stem.get().extendedTo(whole, fare, request, clocks.steadyMillis()), clocks, out);
            }
        }
        return builder.start(drawn, fare, Optional.of(request), clocks, out);
    }

    /** The gateway then does without a circuit, except for an introduction point. */
    private void refuseSelf(CircuitRequest request, Clocks clocks, Effects<RoutingEffect> out) {
        if (request.purpose != CircuitPurpose.SERVICE_INTRODUCTION) {
            bypassedUntilMillis = clocks.steadyMillis() + limits.circuitLifeMillis();
        }
        waiting.remove(request);
        request.borrower.answer(CircuitRefusals.noPathToSelf(), out);
    }

    /** Whether the latest stream to this node itself had to do without a circuit, within a circuit's lifetime. */
    boolean wasBypassed(long steadyMillis) {
        return steadyMillis < bypassedUntilMillis;
    }

    private void pause(CircuitRequest request, Clocks clocks) {
        request.nextAttemptMillis = clocks.steadyMillis() + limits.hopMillis() / 3;
    }

    private boolean isAtLimit(Clocks clocks) {
        return builder.size() >= pace.maxBuilding(clocks.steadyMillis());
    }

    /**
     * On a slow line, fetches and calls build one circuit at a time, in a queue of their own. A fetch's lookup asks further nodes every few
     * seconds and gives up after nine, so it would otherwise fill the line, or never get its turn behind the requests of zones.
     */
    private boolean hasTurn(CircuitRequest request, Clocks clocks) {
        return request.purpose == CircuitPurpose.GENERAL && pace.isLineSlow(clocks.steadyMillis())
                ? builder.circuits().noneMatch(circuit -> circuit.purpose() == CircuitPurpose.GENERAL)
                : !isAtLimit(clocks);
    }

    private boolean isFull() {
        return pool.size() + builder.size() + stems.size() >= limits.maxCircuits();
    }

    private List<Path> present() {
        return Stream.concat(
                        pool.circuits().map(circuit -> circuit.path),
                        builder.circuits().map(circuit -> circuit.path))
                .toList();
    }

    private List<Path> announcedLegs() {
        return Stream.concat(
                        pool.circuits()
                                .filter(circuit -> !circuit.isIdle() && circuit.traffic == Traffic.ANNOUNCED_LEG)
                                .map(circuit -> circuit.path),
                        builder.circuits()
                                .filter(circuit -> circuit.request
                                        .filter(request -> request.path.traffic() == Traffic.ANNOUNCED_LEG)
                                        .isPresent())
                                .map(circuit -> circuit.path))
                .toList();
    }

    void answered(long handle, byte[] reply, boolean extended, Clocks clocks, Effects<RoutingEffect> out) {
        boolean atLimit = isAtLimit(clocks);
        settle(builder.answered(handle, reply, extended, clocks, out), clocks, out);
        if (atLimit && !isAtLimit(clocks)) {
            serveWaiting(clocks, out);
        }
    }

    void dialled(RoutingInput.OriginDialled dialled, Clocks clocks, Effects<RoutingEffect> out) {
        settle(builder.dialled(dialled, clocks, out), clocks, out);
    }

    void closed(RoutingInput.CircuitClosed closed, Clocks clocks, Effects<RoutingEffect> out) {
        if (closed.end() == CircuitEnd.UNANSWERED) {
            pace.circuitUnanswered(clocks.steadyMillis());
            pool.pathOf(closed.handle()).ifPresent(path -> {
                pool.dropIdleSharing(path, out);
                stems.dropSharing(path, out);
            });
        }
        pool.closed(closed, clocks, out);
        stems.closed(closed.handle());
        settle(builder.closed(closed, clocks, out), clocks, out);
    }

    private void settle(Optional<BuildOutcome> ended, Clocks clocks, Effects<RoutingEffect> out) {
        if (ended.isEmpty()) {
            return;
        }
        BuildOutcome outcome = ended.get();
        Optional<CircuitRequest> request = outcome.request().filter(waiting::contains);
        switch (outcome) {
            case BuildOutcome.Built built -> {
                if (built.circuit().path.hops().size() >= Path.FULL_HOPS) {
                    pool.dropOutdone(clocks, out);
                }
                outcome.request()
                        .ifPresent(asked ->
                                fullPaths.built(built.circuit().path, asked.purpose, asked.path, clocks.wallMillis()));
                pool.add(
                        built.circuit(),
                        outcome.request().map(asked -> asked.purpose).orElse(CircuitPurpose.GENERAL),
                        outcome.request().map(asked -> asked.hopsOffered).orElse(0));
                outcome.request().ifPresent(asked -> built.circuit().avoids(asked.outOfService));
                detours.answered(built.circuit().path);
                pool.answered(built.circuit().path);
                if (paths.isSelf(built.circuit().path.destination())) {
                    bypassedUntilMillis = Long.MIN_VALUE;
                }
                if (request.isEmpty()) {
                    pool.unwanted(built.circuit(), out);
                }
                request.ifPresent(served -> {
                    waiting.remove(served);
                    served.borrower.answer(Decoded.ok(pool.lend(built.circuit(), served.path, clocks)), out);
                });
            }
            case BuildOutcome.Stem(CircuitBuild stem) -> stems.add(stem);
            case BuildOutcome.Failed failed ->
                request.ifPresentOrElse(
                        again -> tryAgain(again, failed, clocks, out),
                        () -> spares.failed(failed.path().destination(), clocks.steadyMillis()));
        }
    }

    /** Where the destination did not answer, it may have been the hop before it. */
    private void tryAgain(
            CircuitRequest request, BuildOutcome.Failed failed, Clocks clocks, Effects<RoutingEffect> out) {
        boolean failedBefore = request.failedAt.contains(failed.at());
        boolean atDestination = failed.at().equals(failed.path().destination());
        if (!atDestination && Detours.serve(request) && Detours.isRefusal(failed)) {
            detours.avoid(failed.at(), request, clocks.steadyMillis());
        }
        // Other callers have further destinations to try.
        request.prolonged |= !atDestination
                && request.purpose == CircuitPurpose.MIRROR
                && failed.reason().equals(BuildFailure.of(CircuitEnd.TIMEOUT).code());
        if (isBuilding(request)) {
            failed.path().relays().stream().filter(failed.at()::equals).forEach(request.failedAt::add);
            return;
        }
        request.failed(failed.reason());
        // In an overloaded mesh a timeout says little about the relays, and other relays would have to dial further
        // links.
        if (!request.repeated
                && failed.reason().equals(CircuitEnd.TIMEOUT.code())
                && pace.isOverloaded(clocks.steadyMillis())) {
            request.toRepeat = Optional.of(failed.path());
        }
        List<NodeId> relays = failed.path().relays();
        // There is no other way, and word that its link has ended may still be coming: attempts must not all go at
        // once.
        if (failedBefore || relays.isEmpty() || request.attempts >= limits.buildAttempts()) {
            pause(request, clocks);
        }
        if (!atDestination) {
            request.failedAt.add(failed.at());

        } else if (!relays.isEmpty()) {
            request.failedAt.add(relays.getLast());
        }
        if (request.prolonged || request.attempts < limits.buildAttempts()) {
            build(request, clocks, out);
            return;
        }
        waiting.remove(request);
        request.borrower.answer(CircuitRefusals.outOfAttempts(request), out);
    }

    // The line to the gateway

    void lineUp(Clocks clocks, Effects<RoutingEffect> out) {
        lineDown();
        lineUp = true;
        serveWaiting(clocks, out);
    }

    void lineDown() {
        lineUp = false;
        pool.clear();
        stems.clear();
        builder.clear();
        waiting.forEach(request -> request.building = false);
    }

    boolean isLineUp() {
        return lineUp;
    }

    // Time

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        // While anything is being built, no tick is left out, so a late one shows that this node is short of processor
        // time.
        pace.delayed(Math.max(clocks.steadyMillis(), tickDueAtMillis) - tickDueAtMillis, clocks.steadyMillis());
        pool.tick(clocks, out);
        for (Optional<BuildOutcome> late = builder.late(clocks, out);
                late.isPresent();
                late = builder.late(clocks, out)) {
            settle(late, clocks, out);
        }
        builder.takeStalled(clocks.steadyMillis()).forEach(stalled -> overtake(stalled, clocks, out));
        expire(clocks.steadyMillis(), out);
        serveWaiting(clocks, out);
        buildSpares(clocks, out);
        keepStems(clocks, out);
        tickDueAtMillis = builder.size() > 0 ? clocks.steadyMillis() + TICK_MILLIS : Long.MAX_VALUE;
    }

    /** When {@link #tick} may have something to do, on the steady clock. */
    long dueAtMillis(long steadyMillis) {
        if (!waiting.isEmpty() || builder.size() > 0) {
            return steadyMillis;
        }
        long dueAtMillis = Math.min(pool.dueAtMillis(), stems.dueAtMillis());
        for (NodeId destination : spares.destinations()) {
            if (!hasSpare(destination)) {
                return Math.min(dueAtMillis, steadyMillis + SPARE_RETRY_MILLIS);
            }
        }
        return dueAtMillis;
    }

    private void expire(long steadyMillis, Effects<RoutingEffect> out) {
        for (CircuitRequest request : List.copyOf(waiting)) {
            long waitMillis = request.prolonged
                    ? limits.longestAcquireMillis()
                    : Math.min(limits.longestAcquireMillis(), pace.stretch(limits.acquireMillis(), steadyMillis));
            long extraMillis = waitMillis - limits.acquireMillis();
            if (steadyMillis >= request.deadlineMillis + extraMillis || isForAbsentHolder(request, steadyMillis)) {
                waiting.remove(request);
                request.borrower.answer(refusals.outOfTime(request, lineUp), out);
            }
        }
    }

    /** A fetch has other holders to try, and most of them may be asleep. */
    private boolean isForAbsentHolder(CircuitRequest request, long steadyMillis) {
        return request.hasNoPath()
                && steadyMillis >= request.patientUntilMillis
                && request.purpose == CircuitPurpose.GENERAL
                && !request.path.isVisit()
                && refusals.isAbsent(request.path.destination());
    }

    private void serveWaiting(Clocks clocks, Effects<RoutingEffect> out) {
        for (CircuitRequest request : List.copyOf(waiting)) {
            if (request.building) {
                continue;
            }
            Optional<LentCircuit> lent =
                    pool.lend(request.path, request.purpose, request.secrecy, request.fare, clocks);
            if (lent.isPresent()) {
                waiting.remove(request);
                request.borrower.answer(Decoded.ok(lent.get()), out);
            } else {
                build(request, clocks, out);
            }
        }
    }

    /** An overloaded mesh, and a slow line, get no circuits that nobody waits for. */
    private boolean hasRoomAhead(Clocks clocks) {
        return lineUp
                && !pace.isOverloaded(clocks.steadyMillis())
                && !pace.isLineSlow(clocks.steadyMillis())
                && builder.size() < limits.maxBuilding() / 2
                && pool.size() + builder.size() + stems.size() < limits.maxCircuits() / 2;
    }

    private void keepStems(Clocks clocks, Effects<RoutingEffect> out) {
        stems.expire(clocks.steadyMillis(), out);
        for (int hops : stems.takeDue(clocks.steadyMillis())) {
            if (!hasRoomAhead(clocks)) {
                return;
            }
            paths.chooseStem(
                            hops,
                            market.fareFor(FareOrder.USUAL, clocks.wallMillis())
                                    .order()
                                    .fare(),
                            clocks)
                    .ifPresent(path -> settle(builder.startStem(path, clocks, out), clocks, out));
        }
    }

    private void buildSpares(Clocks clocks, Effects<RoutingEffect> out) {
        for (NodeId destination : spares.due(clocks.steadyMillis())) {
            if (limits.idlePerDestination() > 0
                    && hasRoomAhead(clocks)
                    && !slow.contains(destination, clocks)
                    && !hasSpare(destination)) {
                CircuitFare fare = market.fareFor(FareOrder.USUAL, clocks.wallMillis());
                paths.choose(
                                PathRequest.single(destination, Set.of()),
                                CircuitPurpose.GENERAL,
                                paths.isSmallMesh(),
                                fare.order().fare(),
                                spared.onWayTo(destination, clocks.steadyMillis()),
                                Set.of(),
                                present(),
                                clocks)
                        .ifPresent(
                                path -> settle(builder.start(path, fare, Optional.empty(), clocks, out), clocks, out));
            }
        }
    }

    private boolean hasSpare(NodeId destination) {
        Stream<Path> idle = pool.circuits().filter(OriginCircuit::isIdle).map(circuit -> circuit.path);
        Stream<Path> ahead = builder.circuits()
                .filter(circuit -> circuit.request.filter(waiting::contains).isEmpty())
                .map(circuit -> circuit.path);
        return Stream.concat(idle, ahead).anyMatch(path -> path.destination().equals(destination));
    }
}
