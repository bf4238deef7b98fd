package org.nonos.mesh.gateway.forwarding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.GatewayLimitsBuilder;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Forwarding planes, every two of them linked by wires without delay, in virtual time. Handshakes carry the keys openly: whoever is
 * asked for a hop installs what the request is.
 */
final class TestPlanes {

    static final RelayCryptography CRYPTOGRAPHY = RelayCryptography.production();
    static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);

    final List<NodeId> ids = new ArrayList<>();
    final Map<NodeId, List<ForwardingEffect>> seen = new HashMap<>();

    /** Links that take no cells, as "from to". */
    final Set<String> blocked = new HashSet<>();

    Tamper tamper = (from, to, cell) -> true;
    Watch watch = (from, to, cell) -> {};

    boolean answersHandshakes = true;
    /** As a routing layer with an empty roll. */
    boolean refusesLinks = true;

    boolean skipsIdleTicks;
    long ticks;
    private final Map<NodeId, Long> idleUntil = new HashMap<>();

    /** Peers that are no planes; cells to them end here. */
    final Map<NodeId, Consumer<byte[]>> outsiders = new HashMap<>();

    final GatewayLimits limits;
    private long mostWaitingBytes;
    private final Map<NodeId, ForwardingCore> planes = new HashMap<>();
    private final VirtualTime time = new VirtualTime();
    private final Map<NodeId, SimulatedHost> hosts = new HashMap<>();
    private final Map<NodeId, SimulatedLoop<ForwardingInput, ForwardingEffect>> loops = new HashMap<>();
    private SimulatedWire wire = new SimulatedWire(time, () -> 0);
    private final Random random = new Random(4);

    interface Tamper {
        /** False: the cell is lost. */
        boolean on(NodeId from, NodeId to, byte[] cell);
    }

    interface Watch {
        void on(NodeId from, NodeId to, byte[] cell);
    }

    TestPlanes(int nodes) {
        this(nodes, GatewayLimits.defaults());
    }

    TestPlanes(int nodes, GatewayLimits limits) {
        this(nodes, limits, node -> true);
    }

    TestPlanes(int nodes, GatewayLimits limits, IntPredicate pads) {
        this(nodes, limits, node -> pads.test(node) ? PaddingWish.WANTED : PaddingWish.REFUSED, CRYPTOGRAPHY);
    }

    static TestPlanes withClearCells(int nodes) {
        return new TestPlanes(nodes, GatewayLimits.defaults(), node -> PaddingWish.WANTED, new ClearCells());
    }

    static TestPlanes wishing(PaddingWish... wishes) {
        return new TestPlanes(wishes.length, GatewayLimits.defaults(), node -> wishes[node], CRYPTOGRAPHY);
    }

    private TestPlanes(
            int nodes, GatewayLimits limits, IntFunction<PaddingWish> padding, RelayCryptography cryptography) {
        this.limits = limits;
        time.passMillis(1_000_000_000L);
        for (int i = 0; i < nodes; i++) {
            byte[] seed = new byte[32];
            seed[0] = (byte) (i + 1);
            NodeId id = new IdentityKey(seed).nodeId();
            ids.add(id);
            planes.put(
                    id,
                    new ForwardingCore(
                            id, limits, padding.apply(i), cryptography, CYCLES, new CellArena(64), new Random(i)));
            seen.put(id, new ArrayList<>());
            hosts.put(id, new SimulatedHost(time, 0));
            loops.put(
                    id,
                    new SimulatedLoop<>(
                            planes.get(id),
                            new SimulatedDisk(0),
                            hosts.get(id).start(),
                            effect -> carryOut(id, effect)));
            put(i, new ForwardingInput.RoutingAttached());
        }
        for (int a = 0; a < nodes; a++) {
            for (int b = a + 1; b < nodes; b++) {
                link(a, b);
            }
        }
        run();
    }

    /** A link of now, in the place of the one that was. */
    void link(int a, int b) {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        put(a, new ForwardingInput.LinkUp(ids.get(b), true, secret));
        put(b, new ForwardingInput.LinkUp(ids.get(a), false, secret));
    }

    /** Four nodes with as little memory for cells as may be configured, 4 MiB. */
    static TestPlanes withLittleMemory() {
        return new TestPlanes(
                4,
                new GatewayLimitsBuilder()
                        .createsPerSecondPerLink(1_000)
                        .cellMemoryBytes(4 * 1024 * 1024)
                        .build());
    }

    ForwardingCore plane(int node) {
        return planes.get(ids.get(node));
    }

    void put(int node, ForwardingInput input) {
        put(ids.get(node), input);
    }

    private void put(NodeId at, ForwardingInput input) {
        ForwardingCore plane = planes.get(at);
        loops.get(at).tell(input);
        mostWaitingBytes = Math.max(mostWaitingBytes, plane.figures().waitingBytes());
        pump(at);
        idleUntil.put(at, now() + plane.idleMillis(hosts.get(at).clocks()));
    }

    private void carryOut(NodeId at, ForwardingEffect effect) {
        seen.get(at).add(effect);
        if (refusesLinks && effect instanceof ForwardingEffect.LinkWanted(NodeId peer)) {
            put(at, new ForwardingInput.RefuseLink(peer));
        }
        if (answersHandshakes && effect instanceof ForwardingEffect.CreateIn create) {
            put(at, new ForwardingInput.InstallRelay(create.request(), create.handshake(), new byte[] {1}));
        }
    }

    long now() {
        return time.nowMillis();
    }

    void moveClock(int node, long byMillis) {
        hosts.get(ids.get(node)).moveClock(byMillis);
    }

    private void pump(NodeId at) {
        planes.get(at).pump(new CellOutlet() {
            @Override
            public boolean wantsCells(NodeId peer) {
                return !blocked.contains(at + " " + peer);
            }

            @Override
            public void send(NodeId peer, byte[][] cells, int count) {
                for (int i = 0; i < count; i++) {
                    carry(at, peer, cells[i].clone());
                }
            }
        });
    }

    /** The most that has waited in any node at any time. */
    long mostWaitingBytes() {
        return mostWaitingBytes;
    }

    /** Carries cells until none is left. */
    void run() {
        time.passMillis(0);
    }

    void carry(NodeId from, NodeId to, byte[] cell) {
        wire.send(cell.length, () -> {
            watch.on(from, to, cell);
            Consumer<byte[]> outsider = outsiders.get(to);
            if (outsider != null) {
                outsider.accept(cell);
            } else if (tamper.on(from, to, cell)) {
                put(to, new ForwardingInput.CellIn(from, cell));
            }
        });
    }

    void loseWhatIsUnderWay() {
        wire.cut();
        wire = new SimulatedWire(time, () -> 0);
    }

    void passWithoutTicks(long millis) {
        time.passMillis(millis);
    }

    void inject(int from, int to, byte[] cell) {
        put(ids.get(to), new ForwardingInput.CellIn(ids.get(from), cell));
        run();
    }

    /** Lets time pass, a tick each quarter of a second or so. */
    void pass(long millis) {
        long end = now() + millis;
        while (now() < end) {
            time.passMillis(Math.min(250, end - now()));
            for (NodeId id : ids) {
                if (!skipsIdleTicks || now() >= idleUntil.get(id)) {
                    ticks++;
                    put(id, new ForwardingInput.Tick());
                }
            }
            run();
        }
    }

    /** The id of the first circuit of which a cell goes from one node to the other while this is done. */
    long idOn(int from, int to, Runnable what) {
        long[] id = {-1};
        Watch before = watch;
        watch = (a, b, cell) -> {
            before.on(a, b, cell);
            if (id[0] < 0 && a.equals(ids.get(from)) && b.equals(ids.get(to)) && isRelay(cell)) {
                id[0] = Cell.circuitId(cell);
            }
        };
        what.run();
        watch = before;
        return id[0];
    }

    <E extends ForwardingEffect> List<E> of(int node, Class<E> kind) {
        return seen.get(ids.get(node)).stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    byte[] material(long handle, int hop) {
        byte[] material = new byte[CRYPTOGRAPHY.seedBytes()];
        new Random(1_000 * handle + hop).nextBytes(material);
        return material;
    }

    /** A circuit from node 0 over the nodes of the path. */
    void build(long handle, int... path) {
        buildHops(handle, path);
        put(0, new ForwardingInput.OriginReady(handle, ids.get(path[path.length - 1]), List.of()));
    }

    /** One that pays, from any node. */
    void build(int origin, long handle, FareOrder fare, int... path) {
        buildHopsFrom(origin, handle, path);
        put(origin, new ForwardingInput.OriginReady(handle, ids.get(path[path.length - 1]), List.of(), fare));
    }

    /** As trust layers would that give each other so much credit, and whose nodes have earned something. */
    void takeFares(long credit) {
        for (int node = 0; node < ids.size(); node++) {
            put(node, new ForwardingInput.Stance(new FeeStance(1, 1)));
            for (NodeId peer : ids) {
                put(node, new ForwardingInput.Credit(new CreditLimit(peer, credit, credit, 0)));
            }
        }
    }

    void buildHops(long handle, int... path) {
        buildHopsFrom(0, handle, path);
    }

    private void buildHopsFrom(int origin, long handle, int... path) {
        for (int i = 0; i < path.length; i++) {
            NodeId hop = ids.get(path[i]);
            byte[] material = material(handle, i);
            put(
                    origin,
                    i == 0
                            ? new ForwardingInput.CreateOrigin(handle, hop, material)
                            : new ForwardingInput.ExtendOrigin(handle, hop, material));
            run();
            put(origin, new ForwardingInput.InstallHop(handle, material));
        }
    }

    void openStream(long stream, long handle) {
        put(0, new ForwardingInput.OpenStream(stream, handle, "state"));
        run();
    }

    /** The far end's number of the stream that was opened last. */
    long served(int node) {
        return of(node, ForwardingEffect.ServeStream.class).getLast().stream();
    }

    int leave(int node, long stream) {
        return of(node, ForwardingEffect.StreamWritable.class).stream()
                .filter(writable -> writable.stream() == stream)
                .mapToInt(ForwardingEffect.StreamWritable::pieces)
                .sum();
    }

    /** Sends as much as there is leave for; what was sent before is told. */
    int sendAll(int node, long stream, int sentBefore) {
        int sent = sentBefore;
        while (sent < leave(node, stream)) {
            put(node, new ForwardingInput.StreamSend(stream, new byte[] {(byte) sent, (byte) (sent >> 8)}));
            sent++;
        }
        return sent;
    }

    static boolean isRelay(byte[] cell) {
        return Cell.headRefusal(cell).isEmpty() && Cell.command(cell).isRelay();
    }

    /** Node 0 has had a circuit that began there. */
    void guard(int node) {
        build(99, node);
        put(0, new ForwardingInput.DestroyOrigin(99, "done"));
        run();
    }

    /** As if each node were the guard of every other. */
    void padAllLinks() {
        for (int from = 0; from < ids.size(); from++) {
            for (int step = 1; step < ids.size(); step++) {
                inject(
                        from,
                        (from + step) % ids.size(),
                        ControlBody.linkPaddingCell(new ControlBody.LinkPadding(1_500, 9_500)));
            }
        }
    }
}
