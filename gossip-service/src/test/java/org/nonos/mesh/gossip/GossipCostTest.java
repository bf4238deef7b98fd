package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What gossip costs a node with 25 links. A step is a frame, a wake-up or a batch of verdicts. */
class GossipCostTest {

    private static final int NODES = Integer.getInteger("gossip.nodes", 60);
    private static final int HOURS = Integer.getInteger("gossip.hours", 2);
    private static final long HOUR_MILLIS = 3_600_000;

    private final GossipNetwork network = new GossipNetwork(25);
    private final Map<Bytes32, Long> urgent = new HashMap<>();
    private final Map<Bytes32, Long> deferred = new HashMap<>();

    GossipCostTest() {
        network.add(NODES, GossipLimits.defaults());
        network.linkRandomly(25, 10, 130);
        network.tierForAll(2);
        network.run(60_000);
    }

    @Test
    void anIdleNodeIsNeverWoken() {
        publish(GossipKind.MANIFEST, urgent);
        publish(GossipKind.EVIDENCE, deferred);
        network.run(HOUR_MILLIS);
        long before = steps();
        network.run(24 * HOUR_MILLIS);
        assertThat(steps()).isEqualTo(before);
        assertThat(network.deliveries).hasSize(2 * NODES);
    }

    @Test
    @Tag("slow")
    void twoHundredItemsAnHourTakeFewSteps() {

        for (int hour = 1; hour < HOURS; hour++) {
            hour();
        }
        long before = steps();
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        hour();
        nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - nanos;
        long steps = (steps() - before) / NODES;
        network.run(HOUR_MILLIS);
        List<Long> quick = network.latencies(urgent.keySet(), urgent);
        List<Long> slow = network.latencies(deferred.keySet(), deferred);
        System.out.printf(
                "30 urgent and 170 other items an hour: %d steps and %.1f ms a node; urgent at most %d ms; others p50 %d s, at most %d s%n",
                steps,
                nanos / 1e6 / NODES,
                quick.getLast(),
                GossipNetwork.percentile(slow, 0.5) / 1000,
                slow.getLast() / 1000);
        assertThat(network.deliveries).hasSize(NODES * (urgent.size() + deferred.size()));
        assertThat(quick.getLast()).isLessThan(5_000);
        assertThat(slow.getLast()).isLessThan(300_000);
        assertThat(steps).isLessThan(1_500);
        assertThat(network.nodes).allSatisfy(node -> assertThat(node.penalties).isEmpty());
    }

    @Test
    void aShortLinkBetweenWellLinkedNodesCostsOnlyItsGreeting() {
        publish(GossipKind.MANIFEST, urgent);
        GossipNetwork.Node a = network.nodes.get(0);
        GossipNetwork.Node b = network.nodes.get(1);
        network.unlink(a, b);
        network.run(60_000);
        List<Class<?>> sent = new ArrayList<>();
        a.sends = (_, frame) -> sent.add(frame.getClass());
        network.link(a, b, 20);
        network.run(5_000);
        network.unlink(a, b);
        network.run(60_000);
        assertThat(sent)
                .containsExactly(
                        GossipFrame.Hello.class,
                        GossipFrame.Hello.class,
                        GossipFrame.Choke.class,
                        GossipFrame.Kinds.class);
    }

    @Test
    @Tag("slow")
    void trustHearsOfEveryFirstDeliveryInFewObservations() {
        hour();
        hour();
        network.run(HOUR_MILLIS);
        List<GossipEffect.Observe> all = network.nodes.stream()
                .flatMap(node -> node.observations.stream())
                .toList();
        assertThat(all.stream().mapToInt(GossipEffect.Observe::positive).sum()).isEqualTo(400 * (NODES - 1));
        assertThat(all.size() / NODES).isLessThan(100);
    }

    private void hour() {
        List<GossipKind> kinds = new ArrayList<>(Collections.nCopies(30, GossipKind.HOLDER));
        kinds.addAll(Collections.nCopies(170, GossipKind.ROLL_LINE));
        Collections.shuffle(kinds, network.random);
        for (GossipKind kind : kinds) {
            publish(kind, kind == GossipKind.HOLDER ? urgent : deferred);
            network.run(HOUR_MILLIS / kinds.size());
        }
    }

    private void publish(GossipKind kind, Map<Bytes32, Long> since) {
        GossipNetwork.Node node = network.nodes.get(network.random.nextInt(NODES));
        since.put(network.publish(node, network.good(kind, 150, node)), network.now());
    }

    private long steps() {
        return network.nodes.stream().mapToLong(node -> node.steps).sum();
    }
}
