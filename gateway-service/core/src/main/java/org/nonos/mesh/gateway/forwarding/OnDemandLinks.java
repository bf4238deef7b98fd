package org.nonos.mesh.gateway.forwarding;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.nonos.mesh.gateway.forwarding.Circuit.Relayed;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * Links that are opened for circuits: an EXTEND or DIAL waits here while routing dials, and the link is closed again when it has
 * had no circuit for a minute. The plane knows no addresses; whom to dial is routing's decision.
 */
final class OnDemandLinks {

    /** Wanted and open ones together: half of the links that a gateway has by default. */
    static final int MOST = 128;
    /** Circuits of one peer that wait at once, so that no peer takes all places. */
    static final int MOST_WAITING_PER_PEER = 16;

    private static final long UNUSED_MILLIS = 60_000;
    private static final int MOST_GIVEN_UP = 256;

    private final Circuits circuits;
    private final Map<Relayed, Wait> waiting = new LinkedHashMap<>();
    /** When each node was last wanted: a dial may succeed after its circuits have given up. */
    private final Map<NodeId, Long> wantedAtMillis = new BoundedMap<>(MOST + MOST_GIVEN_UP);
    /** When each link is closed; {@link Long#MAX_VALUE} while it has circuits. */
    private final Map<PlaneLink, Long> closeAtMillis = new LinkedHashMap<>();

    /** @param extend empty for a DIAL, which waits for the record too */
    private record Wait(NodeId next, Optional<RelayMessage.Extend> extend) {}

    OnDemandLinks(Circuits circuits) {
        this.circuits = circuits;
    }

    boolean holds(Relayed circuit) {
        return waiting.containsKey(circuit);
    }

    void await(Relayed circuit, RelayMessage.Extend extend) {
        await(circuit, new Wait(extend.next(), Optional.of(extend)), new ForwardingEffect.LinkWanted(extend.next()));
    }

    void awaitRecord(Relayed circuit, NodeId next) {
        await(circuit, new Wait(next, Optional.empty()), new ForwardingEffect.RecordWanted(next));
    }

    void recordCame(NodeId peer, byte[] record) {
        if (record.length <= RelayMessage.MAX_DATA_BYTES) {
            release(
                    (_, wait) -> wait.next().equals(peer) && wait.extend().isEmpty(),
                    (circuit, _) -> circuits.sendTo(circuit, new RelayMessage.Dialled(record)));
        }
    }

    private void await(Relayed circuit, Wait wait, ForwardingEffect request) {
        boolean linked = circuits.links.containsKey(wait.next());
        waiting.keySet().removeIf(other -> other.closed);
        NodeId from = circuit.streamPort().link.peer;
        long ofPeer = waiting.keySet().stream()
                .filter(other -> other.streamPort().link.peer.equals(from))
                .count();
        if (ofPeer >= MOST_WAITING_PER_PEER || waiting.size() + (linked ? 0 : closeAtMillis.size()) >= MOST) {
            fail(circuit, "on-demand-links-full", DestroyReason.RESOURCE_LIMIT);
            return;
        }
        waiting.put(circuit, wait);
        if (!linked) {
            expect(wait.next());
        }
        circuit.askedAtMillis = circuits.nowMillis;
        circuits.awaitHop(circuit.askedAtMillis);
        circuits.emit(request);
    }

    void expect(NodeId peer) {
        wantedAtMillis.put(peer, circuits.nowMillis);
    }

    /** @param resume is given each EXTEND that has waited for this link */
    void up(PlaneLink link, boolean weOpened, BiConsumer<Relayed, RelayMessage.Extend> resume) {
        Long wanted = wantedAtMillis.remove(link.peer);
        if (weOpened && wanted != null && circuits.nowMillis - wanted < UNUSED_MILLIS) {
            closeAtMillis.put(link, Long.MAX_VALUE);
            circuits.circuitAlarm.after(circuits.nowMillis + UNUSED_MILLIS);
        }
        release(
                (_, wait) -> wait.next().equals(link.peer) && wait.extend().isPresent(),
                (circuit, wait) -> resume.accept(circuit, wait.extend().orElseThrow()));
    }

    void refused(NodeId peer) {
        release(
                (circuit, wait) -> wait.next().equals(peer),
                (circuit, wait) -> fail(circuit, "extend-unreachable", DestroyReason.UNREACHABLE));
    }

    void tick() {
        release(
                (circuit, wait) -> circuits.nowMillis - circuit.askedAtMillis > circuits.limits.extendTimeoutMillis(),
                (circuit, wait) -> fail(circuit, "extend-timeout", DestroyReason.TIMEOUT));
        waiting.keySet().forEach(circuit -> circuits.awaitHop(circuit.askedAtMillis));
        closeAtMillis.keySet().removeIf(link -> !link.equals(circuits.links.get(link.peer)));
        new LinkedHashMap<>(closeAtMillis).forEach(this::age);
    }

    private void age(PlaneLink link, long atMillis) {
        boolean used = link.circuits.size() > 0;
        if (!used && circuits.nowMillis >= atMillis) {
            closeAtMillis.remove(link);
            circuits.emit(new ForwardingEffect.CloseLink(link.peer, LinkEnd.UNUSED));
            return;
        }
        long lookAtMillis = Math.min(used ? Long.MAX_VALUE : atMillis, circuits.nowMillis + UNUSED_MILLIS);
        closeAtMillis.put(link, used ? Long.MAX_VALUE : lookAtMillis);
        circuits.circuitAlarm.after(lookAtMillis);
    }

    private void release(BiPredicate<Relayed, Wait> which, BiConsumer<Relayed, Wait> then) {
        new LinkedHashMap<>(waiting).forEach((circuit, wait) -> {
            if (which.test(circuit, wait)) {
                waiting.remove(circuit);
                if (!circuit.closed) {
                    then.accept(circuit, wait);
                }
            }
        });
    }

    private void fail(Relayed circuit, String code, DestroyReason reason) {
        circuits.refused(code);
        circuits.sendTo(circuit, new RelayMessage.ExtendFailed(reason));
    }
}
