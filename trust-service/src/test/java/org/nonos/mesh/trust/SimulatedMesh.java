package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.trust.ring.RingView;

/**
 * Trust cores on the simulator's engine. Gossip carries ring records only;
 * evidence is left to reconciliation on purpose.
 */
final class SimulatedMesh {

    private static final long START_MILLIS = 1_700_000_000_000L;

    private final Random random;
    private final TrustSettings settings;
    private final TrustLimits limits;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<NodeId, Node> byId = new HashMap<>();
    private final VirtualTime time = new VirtualTime();
    private final boolean skipsIdleTicks;

    SimulatedMesh(int size, long seed, TrustSettings settings, TrustLimits limits) {
        this(size, seed, settings, limits, true);
    }

    SimulatedMesh(int size, long seed, TrustSettings settings, TrustLimits limits, boolean skipsIdleTicks) {
        this.skipsIdleTicks = skipsIdleTicks;
        this.random = new Random(seed);
        this.settings = settings;
        this.limits = limits;
        for (int i = 0; i < size; i++) {
            Node node = new Node(Nodes.key(1_000 + i));
            nodes.add(node);
            byId.put(node.id(), node);
        }
        nodes.forEach(Node::begin);
    }

    long nowMillis() {
        return START_MILLIS + time.nowMillis();
    }

    /** One node: its core, its disk, and what it let out. */
    final class Node {
        final IdentityKey key;
        final SimulatedDisk disk = new SimulatedDisk(0);
        final List<TrustLayerEffect> effects = new ArrayList<>();
        private final SimulatedHost host = new SimulatedHost(time, START_MILLIS);
        private final Map<NodeId, SimulatedWire> links = new TreeMap<>();
        private final Random dice = new Random(random.nextLong());
        private SimulatedLoop<TrustLayerInput, TrustLayerEffect> loop;
        int ticks;

        /** Gossip does not reach it. */
        boolean deaf;

        /** Gets every effect as it is carried out. */
        Consumer<TrustLayerEffect> watcher = effects::add;

        Node(IdentityKey key) {
            this.key = key;
            this.loop = freshLoop();
        }

        NodeId id() {
            return key.nodeId();
        }

        Set<NodeId> peers() {
            return links.keySet();
        }

        private SimulatedLoop<TrustLayerInput, TrustLayerEffect> freshLoop() {
            TrustLayer core = new TrustLayer(
                    settings,
                    limits,
                    Nodes.RINGS,
                    Nodes.BOUND_KEY,
                    new Random(dice.nextLong()),
                    disk.rows(),
                    host.clocks().wallMillis());
            LayerCore<TrustLayerInput, TrustLayerEffect> counted = new LayerCore<>() {
                @Override
                public void step(TrustLayerInput input, Clocks now, Effects<TrustLayerEffect> out) {
                    ticks += input instanceof TrustInput.Tick ? 1 : 0;
                    core.step(input, now, out);
                }

                @Override
                public long idleMillis(Clocks now) {
                    return skipsIdleTicks ? core.idleMillis(now) : 0;
                }
            };
            return new SimulatedLoop<>(counted, disk, host.start(), this::carryOut);
        }

        private void begin() {
            give(new TrustInput.Identified(id()));
            loop.repeat(new TrustInput.Tick(), TrustSettings.TICK_MILLIS);
        }

        /** As after kill -9: memory is gone, the disk is there. */
        void restart() {
            loop = freshLoop();
            begin();
            peers().forEach(peer -> give(new TrustInput.LinkUp(peer)));
        }

        /** As when another copy of the data folder is put in place of its own while it is stopped. */
        void restartWith(List<Write> copy) {
            disk.restore(copy);
            restart();
        }

        void kill() {
            host.kill();
        }

        void setClockAhead(long millis) {
            host.moveClock(nowMillis() + millis - host.clocks().wallMillis());
        }

        void give(TrustLayerInput input) {
            loop.tell(input);
        }

        private void carryOut(TrustLayerEffect effect) {
            watcher.accept(effect);
            switch (effect) {
                case TrustEffect.Reply<?> reply -> reply.deliver();
                case TrustEffect.Send(NodeId peer, int message, byte[] payload) -> {
                    Node to = byId.get(peer);
                    SimulatedWire wire = links.get(peer);
                    if (wire != null && to != null) {
                        wire.send(payload.length, () -> to.give(new TrustInput.FrameIn(id(), message, payload)));
                    }
                }
                case TrustEffect.Sign wanted -> loop.schedule(wanted.signedBy(key), 1 + dice.nextInt(20));
                case TrustEffect.SignRing wanted -> loop.schedule(wanted.signedBy(key), 1 + dice.nextInt(20));
                case TrustEffect.PublishRing(byte[] record) ->
                    nodes.stream()
                            .filter(node -> node != this && !node.deaf)
                            .forEach(node ->
                                    node.loop.schedule(new TrustInput.RingIn(record), 200 + dice.nextInt(1_600)));
                default -> {
                    // For the test to look at.
                }
            }
        }

        void observe(NodeId subject, EvidenceClass what, int good, int bad) {
            Observation one = new Observation(subject, what, good, bad, bad > 0 ? "test" : "");
            give(new TrustInput.Observed(List.of(one), kept -> true));
        }

        TrustState state() {
            return answer(TrustInput.AskState::new);
        }

        TrustScore score(NodeId subject) {
            return explain(subject).score();
        }

        Explanation explain(NodeId subject) {
            return answer(ask -> new TrustInput.AskExplanation(subject, ask));
        }

        List<RingView> rings() {
            return answer(TrustInput.AskRings::new);
        }

        private <A> A answer(Function<Ask<A>, TrustLayerInput> question) {
            List<A> answers = new ArrayList<>();
            give(question.apply(answers::add));
            return answers.getFirst();
        }
    }

    /** Every node hears of every proof key. */
    void tellKeys() {
        tellKeys(nodes.size());
    }

    /** The first so many nodes hear of each other's proof keys. */
    void tellKeys(int known) {
        nodes.stream()
                .limit(known)
                .forEach(node -> nodes.stream()
                        .limit(known)
                        .forEach(other -> node.give(new TrustInput.KeyTold(other.id(), Nodes.proofKey(other.id())))));
    }

    List<Node> nodes() {
        return nodes;
    }

    Node node(int index) {
        return nodes.get(index);
    }

    /** Links exactly the pairs that the predicate wants. */
    void link(BiPredicate<Integer, Integer> wanted) {
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = 0; b < nodes.size(); b++) {
                if (a != b) {
                    setLink(nodes.get(a), nodes.get(b).id(), wanted.test(a, b));
                }
            }
        }
    }

    private void setLink(Node node, NodeId peer, boolean up) {
        if (up && !node.links.containsKey(peer)) {
            node.links.put(peer, new SimulatedWire(time, () -> 5_000 + node.dice.nextInt(100_000)));
            node.give(new TrustInput.LinkUp(peer));
        } else if (!up && node.links.containsKey(peer)) {
            node.links.remove(peer).cut();
            node.give(new TrustInput.LinkDown(peer, true));
        }
    }

    void run(long millis) {
        time.passMillis(millis);
    }

    /** Virtual milliseconds until all roots are equal; fails the caller's assertion by exceeding the limit. */
    long millisUntilEqual(long limitMillis) {
        long start = nowMillis();
        while (roots().size() > 1 && nowMillis() - start <= limitMillis) {
            run(500);
        }
        return nowMillis() - start;
    }

    Set<Bytes32> roots() {
        Set<Bytes32> roots = new HashSet<>();
        nodes.forEach(node -> roots.add(node.state().root()));
        return roots;
    }
}
