package org.nonos.mesh.simulator.mesh;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;
import org.nonos.mesh.discovery.DiscoveryEffect;
import org.nonos.mesh.gateway.admission.ReferralBudget;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

/** What lies between the nodes: who reaches whom, how long it takes, and how often something is sent twice. */
final class SimulatedNetwork {

    /** What TCP waits at least before it sends a lost segment again (RFC 6298, Linux's least). */
    private static final long RETRANSMIT_MICROS = 200_000;

    /** How long a dialler waits for a place that does not answer, and for one that refuses. */
    private static final long DIAL_MICROS = 5_000_000;

    private static final long REFUSED_MICROS = 100_000;

    /** About what each end sends in a hybrid TLS handshake. */
    private static final int HANDSHAKE_BYTES = 3_000;

    private static final int SPARE_CELLS = 16_384;

    private final CellArena cells = new CellArena(SPARE_CELLS);
    private final VirtualTime time;
    private final RandomGenerator random;
    private final double loss;
    private final ZoneMessages zoneMessages = new ZoneMessages();
    private final GossipLog gossip;
    private final AttackEdges attackEdges = new AttackEdges();
    private final Map<NodeId, SimulatedNode> nodes = new LinkedHashMap<>();
    private final Map<NodeId, Runnable> dormant = new HashMap<>();
    private final Set<NodeId> unplugged = new HashSet<>();
    private final Map<Bytes32, CodedCapsule> capsules = new HashMap<>();
    private final Punches punches = new Punches((from, to) -> connected(from, to, true));
    private boolean closed;
    private long fixedDelayMicros;
    private Tap tap = Tap.NONE;
    private ObjLongConsumer<SimulatedNode> circuitObserver = (_, _) -> {};
    private BiPredicate<SimulatedNode, SimulatedNode> reaches = (from, to) -> true;

    /** @param loss share of frames that are lost and sent again */
    SimulatedNetwork(VirtualTime time, RandomGenerator random, double loss) {
        this.time = time;
        this.random = random;
        this.loss = loss;
        this.gossip = new GossipLog(time);
    }

    /** Returns every capsule that a node has published, by its id. */
    Map<Bytes32, CodedCapsule> capsules() {
        return capsules;
    }

    /** All nodes share these buffers, so that a cell crosses a link without being copied. */
    CellArena cells() {
        return cells;
    }

    Tap tap() {
        return tap;
    }

    void install(Tap next) {
        tap = next;
    }

    ZoneMessages zoneMessages() {
        return zoneMessages;
    }

    GossipLog gossip() {
        return gossip;
    }

    AttackEdges attackEdges() {
        return attackEdges;
    }

    void add(SimulatedNode node) {
        nodes.put(node.id(), node);
    }

    void remove(SimulatedNode node) {
        node.kill();
        nodes.remove(node.id());
    }

    /** It passes address checks as it is, and starts when it is dialled. */
    void addDormant(SimulatedNode node, Runnable start) {
        add(node);
        dormant.put(node.id(), start);
    }

    /** A handshake without a link. Its bytes count as routing's message 0. */
    void check(SimulatedNode from, NodeId to, String endpoint, Consumer<Boolean> proven) {
        Optional<SimulatedNode> answering = find(to).filter(target -> target.isAlive() || dormant.containsKey(to))
                .filter(target -> target.acceptsLinks()
                        && target.isOpenTo(from)
                        && target.endpoint().equals(endpoint)
                        && reaches.test(from, target));
        from.traffic().sent(Layer.ROUTING, 0, HANDSHAKE_BYTES);
        answering.ifPresent(target -> target.traffic().sent(Layer.ROUTING, 0, HANDSHAKE_BYTES));
        from.after(
                answering.map(target -> 4 * delayMicros(from, target)).orElse(DIAL_MICROS),
                () -> proven.accept(answering.isPresent()));
    }

    Optional<SimulatedNode> find(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    Collection<SimulatedNode> nodes() {
        return nodes.values();
    }

    boolean reaches(SimulatedNode from, SimulatedNode to) {
        return reaches.test(from, to);
    }

    /** From now on only those reach each other; links between others break. */
    void partition(BiPredicate<SimulatedNode, SimulatedNode> together) {
        reaches = together;
        nodes.values().stream()
                .flatMap(node -> List.copyOf(node.links().values()).stream())
                .filter(link -> !together.test(link.from(), link.to()))
                .forEach(link -> link.close(LinkEnd.IDLE_TIMEOUT));
    }

    /** Does the same as a line that fails, so that each end notices only at its idle timeout. */
    void partitionSilently(BiPredicate<SimulatedNode, SimulatedNode> together) {
        reaches = together;
        nodes.values().stream()
                .flatMap(node -> node.links().values().stream())
                .filter(link -> link.from().number() < link.to().number() && !together.test(link.from(), link.to()))
                .forEach(SimulatedLink::dieSilently);
    }

    /** Tells the nodes that start from now on that all of them have a realm key. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /** Brings a beacon to the other nodes behind the sender's router. */
    void multicast(SimulatedNode from, byte[] datagram) {
        nodes.values().stream()
                .filter(to -> to != from && to.isAlive() && to.router().isPresent())
                .filter(to -> to.isOpenTo(from) && reaches.test(from, to))
                .forEach(to -> to.after(1_000, () -> to.program().datagramIn(from.endpoint(), datagram)));
    }

    /** Nodes without a modelled router never punch. */
    void punch(SimulatedNode from, DiscoveryEffect.Punch punch) {
        find(punch.peer())
                .filter(to -> from.router().isPresent() || to.router().isPresent())
                .filter(to -> !from.isLinked(to.id()))
                .ifPresent(to -> punches.begin(from, to, punch));
    }

    /** For good: its links die silently, and dials to it time out. */
    void unplug(SimulatedNode node) {
        unplugged.add(node.id());
        node.links().values().forEach(SimulatedLink::dieSilently);
    }

    /** Each link dies silently with this probability. */
    void cutLinks(double share) {
        for (SimulatedNode node : nodes.values()) {
            for (SimulatedLink link : node.links().values()) {
                if (node.number() < link.to().number() && random.nextDouble() < share) {
                    link.dieSilently();
                }
            }
        }
    }

    /** @param observer gets the origin and the handle of each new circuit */
    void observeCircuits(ObjLongConsumer<SimulatedNode> observer) {
        circuitObserver = observer;
    }

    void circuitBuilt(SimulatedNode origin, long handle) {
        circuitObserver.accept(origin, handle);
    }

    void heal() {
        gossip.healed();
        reaches = (from, to) -> true;
    }

    /** Gives every link this one-way delay, or the usual one for 0. */
    void fixDelay(long micros) {
        fixedDelayMicros = micros;
    }

    /** How long a byte takes one way between two places: 5 to 85 ms, always the same for the same two. */
    long delayMicros(SimulatedNode from, SimulatedNode to) {
        long mixed = (from.number() + 1L) * (to.number() + 1L) * 7_919 + from.number() + to.number();
        return fixedDelayMicros > 0 ? fixedDelayMicros : 5_000 + Math.floorMod(mixed, 80_000L);
    }

    /** With the wait for what was lost on the way. */
    long travelMicros(SimulatedNode from, SimulatedNode to) {
        long delay = delayMicros(from, to);
        return random.nextDouble() < loss ? delay + RETRANSMIT_MICROS + 2 * delay : delay;
    }

    /** A node dials another: both hear of the link, or the dialler of its failure. */
    void dial(SimulatedNode from, NodeId to, List<String> endpoints) {
        Optional.ofNullable(dormant.remove(to)).ifPresent(Runnable::run);
        SimulatedNode target = nodes.get(to);
        if (target == null
                || !tap.letsDial(from, to)
                || unplugged.contains(to)
                || !target.isOpenTo(from)
                || !reaches.test(from, target)
                || !attackEdges.allow(from, target)) {
            from.after(DIAL_MICROS, () -> from.dialFailed(to, LinkEnd.UNREACHABLE));
        } else if (target.isAlive() && target.acceptsLinks() && endpoints.contains(target.endpoint())) {
            // TCP's and TLS's handshakes take two round trips.
            from.after(4 * delayMicros(from, target), () -> connected(from, target, false));
        } else {
            from.after(REFUSED_MICROS, () -> from.dialFailed(to, LinkEnd.UNREACHABLE));
        }
    }

    private void connected(SimulatedNode from, SimulatedNode to, boolean punched) {
        boolean referred = to.isFull();
        if (!to.isAlive()
                || !reaches.test(from, to)
                || !to.admits(from)
                || !from.admits(to)
                || from.isFull()
                || (referred && !to.refers(from))) {
            from.dialFailed(to.id(), LinkEnd.UNREACHABLE);
            return;
        }
        if (from.isLinked(to.id())) {
            return;
        }
        Optional.ofNullable(to.links().get(from.id())).ifPresent(stale -> stale.close(LinkEnd.IDLE_TIMEOUT));
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        SimulatedLink there = new SimulatedLink(this, time, from, to);
        SimulatedLink back = new SimulatedLink(this, time, to, from);
        there.pair(back);

        to.linkUp(back, false, !punched, secret);
        from.linkUp(there, true, false, secret);
        tap.linked(from, to);
        if (referred) {
            there.dropCells();
            to.after(1_000 * ReferralBudget.LINK_MILLIS, () -> back.close(LinkEnd.TOO_MANY_LINKS));
        }
    }

    /** The process of a node has ended: its peers see that. */
    void died(SimulatedNode node) {
        punches.died(node);
        List.copyOf(node.links().values()).forEach(link -> link.close(LinkEnd.PEER_SAID_GOODBYE));
    }
}
