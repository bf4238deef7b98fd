package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.routing.path.GuardPolicy;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.path.Shortening;
import org.nonos.mesh.routing.topology.RelayPins;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Routing cores on the simulator's engine, all linked with each other, with a forwarding plane and a gossip that are as simple
 * as can be. A dead node answers nothing; a refusing one refuses every CREATE.
 */
final class MiniMesh {

    static final int KEY_BYTES = 320;
    static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    static final RoutingLimits LIMITS = RoutingLimits.DEFAULT;

    static final PathPolicy SHORTENING = PathPolicy.DEFAULT.with(Shortening.ALWAYS);
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    private final VirtualTime time = new VirtualTime();
    private final Map<Integer, SimulatedHost> hosts = new HashMap<>();
    private final Map<Integer, SimulatedLoop<RoutingInput, RoutingEffect>> loops = new HashMap<>();
    private final Map<Integer, SimulatedDisk> disks = new HashMap<>();
    private final SimulatedWire wire = new SimulatedWire(time, () -> 0);

    final Map<Integer, byte[]> secrets = new HashMap<>();
    final Map<Integer, OnionKeys> keys = new HashMap<>();
    final Map<Integer, List<RoutingEffect>> seen = new HashMap<>();
    final Set<Integer> refusing = new HashSet<>();
    /** Nodes that let every second circuit through only. */
    final Set<Integer> dropsHalf = new HashSet<>();
    /** These nodes answer as a first hop, and silently drop every extension. */
    final Set<Integer> dropsExtensions = new HashSet<>();
    /** Nodes whose answers to handshakes are noise. */
    final Set<Integer> garbling = new HashSet<>();
    /** What the hop in the middle makes of the EXTENDs that it passes on, and of their answers. */
    UnaryOperator<byte[]> onExtend = UnaryOperator.identity();

    UnaryOperator<byte[]> onExtended = UnaryOperator.identity();

    /** Holds the keys that links or invitations have pinned at every gateway. */
    final Map<NodeId, Bytes32> linkPins = new HashMap<>();
    /** Holds the signed records with which a hop answers DIAL. */
    final Map<NodeId, byte[]> dialledRecords = new HashMap<>();
    /** Says which frames about certificates a node passes on to the wire. */
    BiPredicate<Integer, CertificateMessage> sends = (_, _) -> true;

    private final Map<Long, NodeId> firstHops = new HashMap<>();
    private int extensions;
    private final Map<Long, List<byte[]>> originKeys = new HashMap<>();
    private final Map<Long, List<byte[]>> relayKeys = new HashMap<>();
    private long nextRequest = 1;

    MiniMesh(int size, long seed) {
        this(size, seed, List.of());
    }

    /** @param stored what node 0 persisted before */
    MiniMesh(int size, long seed, List<Write> stored) {
        this(size, seed, stored, PathPolicy.DEFAULT);
    }

    MiniMesh(int size, long seed, List<Write> stored, PathPolicy policy) {
        Random random = new Random(seed);
        for (int node = 0; node < size; node++) {

            byte[] secret = new byte[32];
            random.nextBytes(secret);
            secrets.put(node, secret);
            keys.put(node, OnionKeys.of(id(node), secret));
            seen.put(node, new ArrayList<>());
            hosts.put(node, new SimulatedHost(time, EPOCH_MILLIS));
            disks.put(node, new SimulatedDisk(0));
            start(node, core(node, random, seed, node == 0 ? stored : List.of(), disks.get(node), policy));
        }
        loops.keySet().forEach(this::introduce);
        pass(1_500);
    }

    private void introduce(int node) {
        give(node, new RoutingInput.OnionKeysReady(keys.get(node)));
        for (int other = 0; other < keys.size(); other++) {
            if (other != node) {
                give(node, new RoutingInput.LinkUp(id(other), "127.0.0.1:" + other));
                give(node, new RoutingInput.LinkQuality(id(other), 900, 1_000_000));
                give(node, record(other));
            }
        }
        give(node, new RoutingInput.CircuitLineUp());
    }

    /** Starts the node again with what it has stored. */
    void restart(int node) {
        kill(node);
        SimulatedDisk disk = disks.get(node);
        start(node, core(node, new Random(node), node, disk.rows(RoutingCore.TABLES), disk, PathPolicy.DEFAULT));
        introduce(node);
    }

    /** Gives the node its certificate of the present period. Its onion keys are the same in all periods. */
    void certify(int node) {
        give(
                node,
                new RoutingInput.OwnCertificate(OnionKeyCertificate.sign(
                                key(node),
                                new PostQuantumSigner(key(node), new Random(node)),
                                RelayPins.periodOf(id(node), nowMillis()),
                                _ -> keys.get(node).publicKey())
                        .encode()));
    }

    /** What discovery tells of a node. */
    RoutingInput record(int node) {
        return new RoutingInput.RecordSeen(id(node), keys.get(node).publicKey(), List.of());
    }

    /** Returns a list in which the node names these peers. A list with more peers replaces one with fewer. */
    RoutingInput linkState(int node, int... peers) {
        long now = nowMillis();
        List<LinkState.Edge> edges = IntStream.of(peers)
                .mapToObj(peer -> new LinkState.Edge(id(peer), 900, 1_000_000))
                .toList();
        return new RoutingInput.LinkStateIn(
                LinkState.signed(key(node), 1L + peers.length, CYCLES.cycleAt(now), now + 60_000, edges)
                        .encode());
    }

    /** Every node closes the cycle before this one; its own routing hears of it, and so do {@code hearers}. */
    void closeCycle(List<Integer> hearers) {
        long closed = CYCLES.cycleAt(nowMillis()) - 1;
        for (int node : loops.keySet()) {
            CycleAnchor anchor = anchorOf(node, closed);
            give(node, new RoutingInput.OwnAnchor(anchor));
            hearers.stream()
                    .filter(hearer -> hearer != node)
                    .forEach(hearer -> give(hearer, new RoutingInput.AnchorSeen(id(node), anchor)));
        }
    }

    static CycleAnchor anchorOf(int node, long cycle) {
        return new CycleAnchor(cycle, anchorHash(node, cycle), anchorHash(node, cycle - 1));
    }

    private static Bytes32 anchorHash(int node, long cycle) {
        return Hashes.domain(
                "test-anchor", id(node).toArray(), new ByteWriter(8).u63(cycle).toArray());
    }

    /** A core that knows nothing yet and is no part of the mesh. */
    RoutingCore freshCore(int node) {
        return core(node, new Random(node), node, List.of());
    }

    static RoutingCore core(int node, Random keys, long seed, List<Write> stored) {
        return core(node, keys, seed, stored, PathPolicy.DEFAULT);
    }

    static RoutingCore core(int node, Random keys, long seed, List<Write> stored, PathPolicy policy) {
        return core(node, keys, seed, stored, new SimulatedDisk(0), policy);
    }

    private static RoutingCore core(
            int node, Random keys, long seed, List<Write> stored, Rows rows, PathPolicy policy) {
        return new RoutingCore(
                id(node),
                new Realm("test"),
                CYCLES,
                LIMITS,
                policy,
                GuardPolicy.DEFAULT,
                RadiusRule.ALWAYS_ZERO,
                stored,
                rows,
                new CircuitHandshake(keys::nextBytes),
                KEY_BYTES,
                new Random(seed + node));
    }

    /** In the place of the one that ran there. */
    void start(int node, RoutingCore core) {
        loops.put(
                node,
                new SimulatedLoop<>(core, disks.get(node), hosts.get(node).start(), effect -> carryOut(node, effect)));
        loops.get(node).repeat(new RoutingInput.Tick(), 250);
    }

    /** Makes each end of a handshake cost that node this much processor time. */
    void chargeHandshakes(int node, long millis) {
        loops.get(node).charge(input -> switch (input) {
            case RoutingInput.CreateIn _, RoutingInput.OriginCreated _, RoutingInput.OriginExtended _ -> 1_000 * millis;
            default -> 0;
        });
    }

    void kill(int... nodes) {
        Arrays.stream(nodes).forEach(node -> hosts.get(node).kill());
    }

    /** With all that follows from it at once. */
    void give(int node, RoutingInput input) {
        loops.get(node).tell(input);
        pass(0);
    }

    private void send(int node, RoutingInput input) {
        wire.send(0, () -> loops.get(node).tell(input));
    }

    long nowMillis() {
        return hosts.get(0).clocks().wallMillis();
    }

    /** All clocks are set; no time passes. */
    void setClocks(long byMillis) {
        hosts.values().forEach(host -> host.moveClock(byMillis));
        // The next tick, which a real shell does not leave out.
        loops.values().forEach(loop -> loop.schedule(new RoutingInput.Tick(), 250));
    }

    void pass(long millis) {
        time.passMillis(millis);
    }

    private void carryOut(int node, RoutingEffect effect) {
        seen.get(node).add(effect);
        switch (effect) {
            case RoutingEffect.SignLinkState sign -> {
                RoutingInput signed = sign.signedBy(key(node));
                send(node, signed);
            }
            case RoutingEffect.PublishLinkState publish ->
                loops.keySet().stream()
                        .filter(other -> other != node)
                        .forEach(other -> send(other, new RoutingInput.LinkStateIn(publish.encoded())));
            case RoutingEffect.Send(NodeId peer, RollMessage message) ->
                loops.keySet().stream()
                        .filter(other -> id(other).equals(peer))
                        .forEach(other ->
                                send(other, new RoutingInput.FrameIn(id(node), message.number(), message.encode())));
            case RoutingEffect.SendCertificates(List<NodeId> peers, CertificateMessage message)
            when sends.test(node, message) ->
                peers.forEach(peer ->
                        send(number(peer), new RoutingInput.FrameIn(id(node), message.number(), message.encode())));
            case RoutingEffect.CompareWithLinkPins(List<OnionKeyCertificate> certificates) ->
                send(
                        node,
                        new RoutingInput.LinkPinsAgree(certificates.stream()
                                .filter(it -> linkPins.getOrDefault(
                                                it.node(), it.keys().keyHash())
                                        .equals(it.keys().keyHash()))
                                .toList()));
            case RoutingEffect.DialOrigin(long handle, NodeId next)
            when dialledRecords.containsKey(next) ->
                send(node, new RoutingInput.OriginDialled(handle, dialledRecords.get(next)));
            case RoutingEffect.CreateOrigin create ->
                request(node, create.handle(), node, create.firstHop(), create.handshake(), 0);
            case RoutingEffect.ExtendOrigin extend ->
                request(
                        node,
                        extend.handle(),
                        node,
                        extend.nextHop(),
                        extend.handshake(),
                        originKeys.get(extend.handle()).size());
            case RoutingEffect.InstallHop install ->
                originKeys
                        .computeIfAbsent(install.handle(), h -> new ArrayList<>())
                        .add(install.keyMaterial());
            case RoutingEffect.InstallRelay install ->
                answer(
                        install.request(),
                        install.keyMaterial(),
                        garbling.contains(node) ? noise(install.reply().length) : install.reply());
            case RoutingEffect.RefuseRelay refuse -> refuse(refuse.request());
            default -> {}
        }
    }

    /** Who asks a core; the number tells answers apart. */
    static <A> Ask<A> asker(long number) {
        return new Asker<>(number);
    }

    private record Asker<A>(long number) implements Ask<A> {
        @Override
        public boolean answer(A value) {
            return true;
        }
    }

    /** What node 0 is lent at once. */
    LentCircuit acquire(long request, int destination, Set<NodeId> avoid) {
        give(0, new RoutingInput.Acquire(asker(request), id(destination), new HashSet<>(avoid)));
        return lentTo(request).orElseThrow();
    }

    Optional<LentCircuit> lentTo(long request) {
        return effects(0, RoutingEffect.Acquired.class).stream()
                .filter(acquired -> acquired.to().equals(asker(request)))
                .flatMap(acquired -> acquired.answer().asOptional().stream())
                .findFirst();
    }

    List<LentCircuit> lent(int node) {
        return effects(node, RoutingEffect.Acquired.class).stream()
                .flatMap(acquired -> acquired.answer().asOptional().stream())
                .toList();
    }

    List<LentSet> lentSets(int node) {
        return effects(node, RoutingEffect.AcquiredSet.class).stream()
                .flatMap(acquired -> acquired.answer().asOptional().stream())
                .toList();
    }

    /** Why circuits and sets of them were not lent. */
    List<String> refusals(int node) {
        return seen.get(node).stream()
                .<Decoded<?>>mapMulti((effect, answers) -> {
                    if (effect instanceof RoutingEffect.Acquired acquired) {
                        answers.accept(acquired.answer());
                    } else if (effect instanceof RoutingEffect.AcquiredSet acquired) {
                        answers.accept(acquired.answer());
                    }
                })
                .filter(answer -> !answer.isOk())
                .map(Decoded::refusalCode)
                .toList();
    }

    RoutingView described(int node) {
        return effects(node, RoutingEffect.Described.class).getLast().answer();
    }

    /** Node 0's circuits that it had destroyed. */
    List<Long> destroyed() {
        return effects(0, RoutingEffect.DestroyOrigin.class).stream()
                .map(RoutingEffect.DestroyOrigin::handle)
                .toList();
    }

    private record Asked(int origin, long handle, int hop) {}

    private final Map<Long, Asked> asked = new HashMap<>();

    private void request(int origin, long handle, int from, NodeId to, byte[] handshake, int hop) {
        int target = number(to);
        if (hop == 0) {
            firstHops.put(handle, to);
        } else if (dropsExtensions.contains(number(firstHops.get(handle)))) {
            return;
        } else if (hop == 1 && dropsHalf.contains(number(firstHops.get(handle))) && extensions++ % 2 == 0) {
            send(origin, new RoutingInput.CircuitClosed(handle, CircuitEnd.DESTROYED_UNSPECIFIED, hop));
            return;
        }
        if (!hosts.get(target).isAlive()) {
            return;
        }
        if (refusing.contains(target)) {
            send(origin, new RoutingInput.CircuitClosed(handle, CircuitEnd.PROTOCOL, hop));
            return;
        }
        long request = nextRequest++;
        asked.put(request, new Asked(origin, handle, hop));
        byte[] asItComes = hop == 0 ? handshake : onExtend.apply(handshake);
        send(target, new RoutingInput.CreateIn(request, id(from), asItComes, nowMillis()));
    }

    private void answer(long request, byte[] keyMaterial, byte[] reply) {
        Asked ask = asked.remove(request);
        if (ask == null) {
            return;
        }
        relayKeys.computeIfAbsent(ask.handle, h -> new ArrayList<>()).add(keyMaterial);
        send(
                ask.origin,
                ask.hop == 0
                        ? new RoutingInput.OriginCreated(ask.handle, reply)
                        : new RoutingInput.OriginExtended(ask.handle, onExtended.apply(reply)));
    }

    private static byte[] noise(int length) {
        byte[] noise = new byte[length];
        new Random(length).nextBytes(noise);
        return noise;
    }

    private void refuse(long request) {
        Asked ask = asked.remove(request);
        if (ask != null) {
            send(
                    ask.origin,
                    new RoutingInput.CircuitClosed(
                            ask.handle,
                            ask.hop == 0 ? CircuitEnd.DESTROYED_PROTOCOL : CircuitEnd.EXTEND_FAILED_PROTOCOL,
                            ask.hop));
        }
    }

    /** Both ends of every hop of a circuit hold the same key material, and no two hops the same. */
    void assertKeysAgree(long handle) {
        assertThat(originKeys.get(handle)).hasSameSizeAs(relayKeys.get(handle));
        for (int hop = 0; hop < originKeys.get(handle).size(); hop++) {
            assertThat(originKeys.get(handle).get(hop))
                    .hasSize(KEY_BYTES)
                    .isEqualTo(relayKeys.get(handle).get(hop));
        }
        assertThat(originKeys.get(handle).stream().map(Arrays::hashCode).distinct())
                .hasSameSizeAs(originKeys.get(handle));
    }

    <T extends RoutingEffect> List<T> effects(int node, Class<T> type) {
        return seen.get(node).stream().filter(type::isInstance).map(type::cast).toList();
    }

    RoutingFacts facts(int node) {
        return effects(node, RoutingEffect.Facts.class).getLast().facts();
    }

    void forgetSeen() {
        seen.values().forEach(List::clear);
    }

    static IdentityKey key(int node) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) (node + 1));
        return new IdentityKey(seed);
    }

    private static final Map<Integer, NodeId> IDS = new HashMap<>();

    static NodeId id(int node) {
        return IDS.computeIfAbsent(node, n -> key(n).nodeId());
    }

    private int number(NodeId id) {
        return loops.keySet().stream()
                .filter(node -> id(node).equals(id))
                .findFirst()
                .orElseThrow();
    }
}
