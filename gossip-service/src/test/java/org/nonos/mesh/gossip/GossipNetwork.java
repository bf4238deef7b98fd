package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Gossip cores on the simulator's engine. Verifiers answer after a
 * fixed time. An item is valid unless its payload begins with {@link #BAD}; its origin is the node that the next two
 * bytes name.
 */
final class GossipNetwork {

    static final byte BAD = 'x';
    static final byte GOOD = 'v';
    static final byte RINGED = 'r';

    /** Valid, and followed by the whole id of its signer. */
    static final byte SIGNED = 's';

    record Delivery(int node, Bytes32 itemId, long atMillis) {}

    final Random random;
    final List<Node> nodes = new ArrayList<>();
    final List<Delivery> deliveries = new ArrayList<>();

    long verifyMillis = 1;

    /** What receipts are said to cost, and how long a batch of them takes; one after the other unless a test says. */
    int receiptUnits = 1;

    CostModel model = (batch, verdicts) -> verifyMillis * batch.tasks().size();

    /** How long a batch takes, given what is found. */
    @FunctionalInterface
    interface CostModel {
        long millis(GossipEffect.Verify batch, List<ItemVerdict> verdicts);
    }

    private final Map<NodeId, Node> byId = new HashMap<>();
    private final VirtualTime time = new VirtualTime();

    GossipNetwork(long seed) {
        System.out.println("seed " + seed);
        this.random = new Random(seed);
    }

    final class Node {
        final int index;
        final NodeId id;
        final long salt;
        int pulls;
        final SimulatedHost host = new SimulatedHost(time, 0);
        private final SimulatedLoop<GossipInput, GossipEffect> loop;
        private final Map<NodeId, SimulatedWire> wires = new HashMap<>();
        final Map<Bytes32, Long> delivered = new LinkedHashMap<>();
        final Map<String, Integer> refusals = new HashMap<>();
        final Map<NodeId, Integer> penalties = new HashMap<>();
        final List<GossipEffect.Observe> observations = new ArrayList<>();
        final List<NodeId> brought = new ArrayList<>();
        final List<Decoded<Bytes32>> publishAnswers = new ArrayList<>();
        final Set<Bytes32> verified = new LinkedHashSet<>();
        int verifications;
        long workMillis;
        int duplicates;
        int received;
        int forwarded;
        int steps;

        /** Sees each frame of its core; those that it turns down are not sent. */
        BiPredicate<NodeId, GossipFrame> sends = (_, _) -> true;

        /** While false, items that begin with {@link #RINGED} are of a ring that this node does not know. */
        boolean knowsRing;

        private GossipReport report = GossipReport.EMPTY;

        Node(int index, GossipLimits limits) {
            this.index = index;
            byte[] key = new byte[32];
            random.nextBytes(key);
            this.id = NodeId.of(key);
            long secret = random.nextLong();
            this.salt = new Salts(secret).own();
            this.loop = new SimulatedLoop<>(
                    new GossipCore(limits, GossipNetwork.this::costUnits, secret),
                    new SimulatedDisk(0),
                    host.start(),
                    this::carryOut);
        }

        GossipReport report() {
            tell(new GossipInput.ReportDue());
            return report;
        }

        void tell(GossipInput input) {
            steps++;
            loop.tell(input);
        }

        /** The node needs this long for its next input, and later inputs wait. */
        void freeze(long millis) {
            AtomicLong micros = new AtomicLong(1_000 * millis);
            loop.charge(_ -> micros.getAndSet(0));
        }

        private void carryOut(GossipEffect effect) {
            if (effect instanceof GossipEffect.Send(NodeId _, GossipFrame.Pull _)) {
                pulls++;
            }
            switch (effect) {
                case GossipEffect.Send(NodeId peer, GossipFrame frame) -> {
                    if (sends.test(peer, frame)) {
                        transmit(peer, frame);
                    }
                }
                case GossipEffect.Verify verify -> {
                    verifications += verify.tasks().size();
                    verify.tasks().forEach(task -> verified.add(task.itemId()));
                    List<ItemVerdict> verdicts = verify.tasks().stream()
                            .map(task -> verdict(task.item(), knowsRing))
                            .toList();
                    long millis = verify.costly() ? model.millis(verify, verdicts) : verifyMillis;
                    workMillis += verify.costly() ? millis : 0;
                    time.afterMillis(millis, () -> tell(new GossipInput.Verdicts(verify.batch(), verdicts)));
                }
                case GossipEffect.Deliver delivery -> {
                    if (delivered.put(delivery.itemId(), now()) != null) {
                        throw new AssertionError("delivered twice on node " + index);
                    }
                    if (!verified.contains(delivery.itemId())) {
                        throw new AssertionError("delivered without verification on node " + index);
                    }
                    deliveries.add(new Delivery(index, delivery.itemId(), now()));
                }
                case GossipEffect.Published answer -> answer.deliver();
                case GossipEffect.Penalise(NodeId peer, String _, int weight) ->
                    penalties.merge(peer, weight, Integer::sum);
                case GossipEffect.Observe observation -> observations.add(observation);
                case GossipEffect.BroughtReceipts(NodeId peer, int count) ->
                    brought.addAll(Collections.nCopies(count, peer));
                case GossipEffect.Wake(long delayMillis) ->
                    time.afterMillis(delayMillis, () -> tell(new GossipInput.Tick()));
                case GossipEffect.Count(var counter, GossipKind _, int amount) -> {
                    switch (counter) {
                        case DUPLICATE -> duplicates += amount;
                        case RECEIVED -> received += amount;
                        case FORWARDED -> forwarded += amount;
                        case ACCEPTED, REFUSED, PULLED -> {}
                    }
                }
                case GossipEffect.Refused(String reason) -> refusals.merge(reason, 1, Integer::sum);
                case GossipEffect.Report(GossipReport newest) -> report = newest;
                case GossipEffect.SnapshotAnswer answer -> answer.deliver();
            }
        }

        /** Frames go through the codec, so that what a core sends is what its peer can read. */
        void transmit(NodeId peer, GossipFrame frame) {
            sendRaw(peer, frame.message(), GossipFrameCodec.encode(frame));
        }

        void sendRaw(NodeId peer, int message, byte[] payload) {
            SimulatedWire wire = wires.get(peer);
            if (wire != null) {
                wire.send(payload.length, () -> byId.get(peer).tell(new GossipInput.FrameIn(id, message, payload)));
            }
        }
    }

    Node add(GossipLimits limits) {
        Node node = new Node(nodes.size(), limits);
        nodes.add(node);
        byId.put(node.id, node);
        return node;
    }

    void add(int count, GossipLimits limits) {
        for (int i = 0; i < count; i++) {
            add(limits);
        }
    }

    /** Links each node to about {@code degree} others, after a ring that keeps the graph in one piece. */
    void linkRandomly(int degree, int minLatency, int maxLatency) {
        for (int i = 0; i < nodes.size(); i++) {
            link(nodes.get(i), nodes.get((i + 1) % nodes.size()), latency(minLatency, maxLatency));
        }
        for (Node node : nodes) {
            for (int tries = 0; node.wires.size() < degree && tries < 100; tries++) {
                Node other = nodes.get(random.nextInt(nodes.size()));
                if (other != node && other.wires.size() < degree + 2) {
                    link(node, other, latency(minLatency, maxLatency));
                }
            }
        }
    }

    private long latency(int min, int max) {
        return (long) min + random.nextInt(max - min + 1);
    }

    void link(Node a, Node b, long latencyMillis) {
        if (a == b || a.wires.containsKey(b.id)) {
            return;
        }
        a.wires.put(b.id, new SimulatedWire(time, () -> 1_000 * latencyMillis));
        b.wires.put(a.id, new SimulatedWire(time, () -> 1_000 * latencyMillis));
        a.tell(new GossipInput.LinkUp(b.id, 2_000 * latencyMillis));
        b.tell(new GossipInput.LinkUp(a.id, 2_000 * latencyMillis));
    }

    void unlink(Node a, Node b) {
        if (a.wires.containsKey(b.id)) {
            a.wires.remove(b.id).cut();
            b.wires.remove(a.id).cut();
            a.tell(new GossipInput.LinkDown(b.id));
            b.tell(new GossipInput.LinkDown(a.id));
        }
    }

    void tierForAll(int tier) {
        for (Node node : nodes) {
            for (Node other : nodes) {
                node.tell(new GossipInput.Tier(other.id, tier));
            }
        }
    }

    Bytes32 publish(Node node, GossipItem item) {
        node.tell(new GossipInput.Publish(item, node.publishAnswers::add));
        return item.id();
    }

    GossipItem item(GossipKind kind, int bytes, byte verdict, int originIndex) {
        byte[] payload = new byte[Math.max(bytes, 13)];
        random.nextBytes(payload);
        payload[0] = verdict;
        payload[1] = (byte) (originIndex >> 8);
        payload[2] = (byte) originIndex;
        return new GossipItem(kind, payload);
    }

    GossipItem good(GossipKind kind, int bytes, Node origin) {
        return item(kind, bytes, GOOD, origin.index);
    }

    private ItemVerdict verdict(GossipItem item, boolean knowsRing) {
        if (item.payload()[0] == SIGNED) {
            return ItemVerdict.valid(NodeId.of(Arrays.copyOfRange(item.payload(), 1, 1 + Bytes32.LENGTH)));
        }
        if (item.payload()[0] == RINGED) {
            return knowsRing ? new ItemVerdict.Valid(Optional.empty()) : new ItemVerdict.Undecided("ring-unknown");
        }
        if (item.payload()[0] != GOOD) {
            return new ItemVerdict.Invalid("bad-signature");
        }
        int origin = (item.payload()[1] & 0xff) << 8 | (item.payload()[2] & 0xff);
        return new ItemVerdict.Valid(origin < nodes.size() ? Optional.of(nodes.get(origin).id) : Optional.empty());
    }

    private int costUnits(GossipItem item) {
        if (item.kind() == GossipKind.ATTACHED_PROOF) {
            return ItemVerifiers.costUnits(item);
        }
        return item.kind() == GossipKind.RECEIPT ? receiptUnits : 0;
    }

    long now() {
        return time.nowMillis();
    }

    void run(long millis) {
        time.passMillis(millis);
    }

    /** How many of the nodes have the item. */
    long holders(Bytes32 itemId) {
        return nodes.stream().filter(node -> node.delivered.containsKey(itemId)).count();
    }

    /** Latencies from {@code since} to each delivery of the item, ascending. */
    List<Long> latencies(Set<Bytes32> items, Map<Bytes32, Long> since) {
        return deliveries.stream()
                .filter(delivery -> items.contains(delivery.itemId()))
                .map(delivery -> delivery.atMillis() - since.get(delivery.itemId()))
                .sorted()
                .toList();
    }

    static long percentile(List<Long> ascending, double share) {
        return ascending.get((int) Math.min(ascending.size() - 1L, Math.round(share * (ascending.size() - 1))));
    }

    Set<Bytes32> newSet() {
        return new HashSet<>();
    }
}
