package org.nonos.mesh.routing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.TransferPaths;

/**
 * Requests for several circuits at once. Each leg asks for a circuit as anybody does; the set is answered when it is
 * whole, or when the rest has been waited for long enough.
 */
final class LegSets {

    private final CircuitRequests circuits;
    private final CircuitPool pool;
    private final TransferPaths transfers;
    private final int limit;
    private final Map<Ask<?>, LegSet> byAsk = new LinkedHashMap<>();

    LegSets(CircuitRequests circuits, CircuitPool pool, TransferPaths transfers, int limit) {
        this.transfers = transfers;
        this.circuits = circuits;
        this.pool = pool;
        this.limit = limit;
    }

    void acquire(RoutingInput.AcquireSet request, Clocks clocks, Effects<RoutingEffect> out) {
        if (byAsk.size() >= limit) {
            String sentence =
                    Plurals.count(byAsk.size(), "request for a set of circuits is", "requests for sets of circuits are")
                            + " waiting already";
            out.add(new RoutingEffect.AcquiredSet(request.ask(), Decoded.refused("busy", sentence)));
            return;
        }
        LegSet set = new LegSet(request);
        byAsk.put(request.ask(), set);
        for (int i = 0; i < request.legs(); i++) {
            LegSet.Leg leg = set.add(transfers);
            if (set.giveUpSurplus(node -> circuits.isSlow(node, clocks), circuits::hasNoPath)
                    .contains(leg)) {
                continue;
            }
            circuits.acquire(leg.path, request.purpose(), request.secrecy(), request.fare(), leg, clocks, out);
        }
    }

    void cancel(Ask<?> ask, Clocks clocks, Effects<RoutingEffect> out) {
        LegSet set = byAsk.remove(ask);
        if (set != null) {
            circuits.cancel(set.legs::contains);
            set.held()
                    .forEach(lent ->
                            pool.release(new RoutingInput.Release(lent.handle(), CircuitOutcome.WORKED), clocks, out));
        }
    }

    /** Answers the sets that are settled. To be called after every step that may have settled one. */
    void settle(Clocks clocks, Effects<RoutingEffect> out) {
        if (byAsk.isEmpty()) {
            return;
        }
        for (LegSet set : List.copyOf(byAsk.values())) {
            List<LegSet.Leg> surplus = set.giveUpSurplus(node -> circuits.isSlow(node, clocks), circuits::hasNoPath);
            if (!surplus.isEmpty()) {
                circuits.abandon(surplus::contains, out);
            }
            if (set.isSettled(circuits::hasNoPath, clocks.steadyMillis())) {
                byAsk.remove(set.request.ask());
                circuits.cancel(set.legs::contains);
                out.add(new RoutingEffect.AcquiredSet(
                        set.request.ask(), set.answer(lent -> pool.isLent(lent.handle()))));
            } else {
                set.giveEarly(out);
            }
        }
    }
}
