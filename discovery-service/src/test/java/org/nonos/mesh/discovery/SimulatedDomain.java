package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/** Nodes on one multicast domain under virtual time: the cores are real, the gateway and the air are not. */
final class SimulatedDomain {

    static final long START_MILLIS = 1_790_000_000_000L;

    final Random random;
    final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    final List<Long> beaconTimes = new ArrayList<>();
    final List<NodeId> speakers = new ArrayList<>();
    boolean multicast = true;
    boolean framesPass = true;
    boolean linksPossible = true;
    double loss;
    long frames;
    long dials;
    long wakeUps;

    private final VirtualTime time = new VirtualTime();
    private final Map<String, NodeId> byAddress = new HashMap<>();

    SimulatedDomain(long seed) {
        this.random = new Random(seed);
    }

    long now() {
        return START_MILLIS + time.nowMillis();
    }

    final class Node {
        final IdentityKey key;
        final NodeId id;
        final String host;
        final SignedCore core;
        final Map<NodeId, NodeView> known = new HashMap<>();
        private final Map<NodeId, SimulatedWire> wires = new TreeMap<>();
        final Set<NodeId> links = wires.keySet();
        final List<DiscoveryEffect> other = new ArrayList<>();
        final SimulatedHost machine = new SimulatedHost(time, START_MILLIS);
        final SimulatedDisk disk = new SimulatedDisk(0);
        private final SimulatedLoop<DiscoveryInput, DiscoveryEffect> loop;
        int island;
        long dialled;
        boolean behindNat;

        Node(DiscoverySettings settings, DiscoveryMemory memory, IdentityKey key) {
            this.key = key;
            this.id = key.nodeId();
            int n = nodes.size() + 1;
            this.host = "10.0." + n / 250 + "." + (n % 250 + 1);
            this.core = new SignedCore(settings, key, new Random(random.nextLong()), memory);
            this.loop = new SimulatedLoop<>(core, disk, machine.start(), this::carryOut);
        }

        void step(DiscoveryInput input) {
            loop.tell(input);
        }

        private void carryOut(DiscoveryEffect effect) {
            switch (effect) {
                case DiscoveryEffect.SendDatagram it -> datagram(this, it);
                case DiscoveryEffect.SendFrame it -> frame(this, it);
                case DiscoveryEffect.Dial it -> dial(this, it);
                case DiscoveryEffect.Wake it -> {
                    wakeUps++;
                    loop.schedule(new DiscoveryInput.Tick(it.wakeId()), it.delayMillis());
                }
                case DiscoveryEffect.Changed it -> known.put(it.view().nodeId(), it.view());
                case DiscoveryEffect.Removed it -> known.remove(it.node());
                default -> other.add(effect);
            }
        }

        <T extends DiscoveryEffect> List<T> others(Class<T> type) {
            return other.stream().filter(type::isInstance).map(type::cast).toList();
        }
    }

    static DiscoverySettings settings(String realm) {
        return new DiscoverySettingsBuilder().realm(new Realm(realm)).build();
    }

    static IdentityKey key(Random random) {
        byte[] seed = new byte[32];
        random.nextBytes(seed);
        return new IdentityKey(seed);
    }

    Node add() {
        return add(settings("sim"), DiscoveryMemory.none(), key(random));
    }

    Node add(DiscoverySettings settings, DiscoveryMemory memory, IdentityKey key) {
        return add(settings, memory, key, 0);
    }

    Node add(DiscoverySettings settings, DiscoveryMemory memory, IdentityKey key, long clockAheadMillis) {
        Node node = new Node(settings, memory, key);
        node.machine.moveClock(clockAheadMillis);
        nodes.put(node.id, node);
        byAddress.put(node.host, node.id);
        node.step(new DiscoveryInput.Attached(node.id, List.of("0.0.0.0:40511")));
        return node;
    }

    void addMany(int count) {
        for (int i = 0; i < count; i++) {
            add();
        }
    }

    void run(long millis) {
        time.passMillis(millis);
    }

    /** What a node that starts on this disk knows. */
    static DiscoveryMemory memory(SimulatedDisk disk) {
        return DiscoveryMemory.read(
                        disk.get(DiscoveryMemory.SELF_TABLE, DiscoveryMemory.sequenceKey()),
                        values(disk, DiscoveryMemory.PEERS_TABLE),
                        values(disk, DiscoveryMemory.DIALLABLE_TABLE))
                .asOptional()
                .orElseThrow();
    }

    private static List<byte[]> values(SimulatedDisk disk, String table) {
        return disk.rows(List.of(table)).stream().map(Write::value).toList();
    }

    /** Moves a node to an island; links that would cross the water break. */
    void move(Node node, int island) {
        node.island = island;
        for (NodeId peer : List.copyOf(node.links)) {
            if (nodes.get(peer).island != island) {
                cut(node, nodes.get(peer));
            }
        }
    }

    void kill(Node node) {
        node.machine.kill();
        List.copyOf(node.links).forEach(peer -> cut(node, nodes.get(peer)));
    }

    void link(Node from, Node to) {
        from.wires.put(to.id, new SimulatedWire(time, () -> 2_000));
        to.wires.put(from.id, new SimulatedWire(time, () -> 2_000));
        from.step(new DiscoveryInput.LinkUp(to.id, to.host + ":40511", false, List.of("0.0.0.0:40511")));
        to.step(new DiscoveryInput.LinkUp(from.id, from.host + ":51000", true, List.of("0.0.0.0:40511")));
    }

    void cut(Node a, Node b) {
        a.wires.remove(b.id).cut();
        b.wires.remove(a.id).cut();
        a.step(new DiscoveryInput.LinkDown(b.id, LinkEnd.CONNECTION_LOST));
        b.step(new DiscoveryInput.LinkDown(a.id, LinkEnd.CONNECTION_LOST));
    }

    private void datagram(Node from, DiscoveryEffect.SendDatagram it) {
        if (it.target().equals(DiscoveryEffect.MULTICAST)) {
            beaconTimes.add(now());
            speakers.add(from.id);
            if (multicast) {
                nodes.values().stream().filter(to -> to != from).forEach(to -> deliver(from, to, it.payload()));
            }
        } else {
            NodeId target = byAddress.get(SourceAddress.host(it.target()));
            if (target != null) {
                deliver(from, nodes.get(target), it.payload());
            }
        }
    }

    private void deliver(Node from, Node to, byte[] payload) {
        if (to.island == from.island && random.nextDouble() >= loss) {
            time.afterMillis(
                    1 + random.nextInt(3), () -> to.step(new DiscoveryInput.Datagram(from.host + ":40512", payload)));
        }
    }

    private void frame(Node from, DiscoveryEffect.SendFrame it) {
        for (NodeId peer : it.peers()) {
            byte[] payload = it.message().encode();
            if (framesPass && from.links.contains(peer)) {
                frames++;
                Node to = nodes.get(peer);
                from.wires
                        .get(peer)
                        .send(
                                payload.length,
                                () -> to.step(new DiscoveryInput.FrameIn(
                                        from.id, it.message().number(), payload)));
            }
        }
    }

    private void dial(Node from, DiscoveryEffect.Dial it) {
        dials++;
        from.dialled++;
        time.afterMillis(5, () -> {
            Node to = nodes.get(it.peer());
            boolean reached = linksPossible
                    && to != null
                    && from.machine.isAlive()
                    && to.machine.isAlive()
                    && !to.behindNat
                    && to.island == from.island
                    && it.endpoints().contains(to.host + ":40511");
            if (!reached) {
                from.step(new DiscoveryInput.DialFailed(it.peer(), LinkEnd.UNREACHABLE));
            } else if (!from.links.contains(to.id)) {
                link(from, to);
            }
        });
    }

    boolean allKnowAll() {
        return nodes.values().stream().allMatch(node -> node.known.size() == nodes.size() - 1);
    }

    /** Whether the links make one connected graph of the living. */
    boolean connected() {
        List<Node> living =
                nodes.values().stream().filter(n -> n.machine.isAlive()).toList();
        Set<NodeId> reached = new TreeSet<>();
        List<NodeId> open = new ArrayList<>(List.of(living.getFirst().id));
        while (!open.isEmpty()) {
            NodeId next = open.removeLast();
            if (reached.add(next)) {
                open.addAll(nodes.get(next).links);
            }
        }
        return reached.size() == living.size();
    }

    /** The longest that any node was silent from that moment on. */
    long longestSilence(long from) {
        Map<NodeId, Long> last = new HashMap<>();
        nodes.keySet().forEach(id -> last.put(id, from));
        long longest = 0;
        for (int i = 0; i < speakers.size(); i++) {
            if (beaconTimes.get(i) >= from) {
                long before = Objects.requireNonNull(last.put(speakers.get(i), beaconTimes.get(i)));
                longest = Math.max(longest, beaconTimes.get(i) - before);
            }
        }
        for (long before : last.values()) {
            longest = Math.max(longest, now() - before);
        }
        return longest;
    }

    long beaconsBetween(long from, long to) {
        return beaconTimes.stream().filter(t -> t >= from && t < to).count();
    }
}
