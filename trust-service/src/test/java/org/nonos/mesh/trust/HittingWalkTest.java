package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;

class HittingWalkTest {

    private static final long SEED = 5;
    private static final double ON = 1 - HittingWalk.RESTART;
    private static final int HONEST = 1_000;

    /** Four standard deviations at most. */
    private static final double NOISE = 2 / Math.sqrt(HittingWalk.WALKS);

    private final Map<NodeId, Map<NodeId, Double>> graph = new HashMap<>();

    @Test
    void chancesFollowTheGeometricSeriesOfALoop() {
        vouch(0, 1, 1);
        vouch(1, 2, 1);
        vouch(2, 1, 1);
        vouch(1, 3, 1);

        assertThat(from(0)).containsOnlyKeys(id(2), id(3));
        assertThat(from(0).get(id(2))).isCloseTo(ON / 2, within(NOISE));
        assertThat(from(0).get(id(3))).isCloseTo(ON / 2 / (1 - ON * ON / 2), within(NOISE));
    }

    @Test
    void aCheapVouchStaysCheapAndSybilsBehindANodeAddNothingToIt() {
        vouch(0, 1, 1);
        vouch(1, 2, 0.1);
        Double alone = from(0).get(id(2));
        for (int sybil = 10; sybil < 100; sybil++) {
            vouch(2, sybil, 1);
            vouch(sybil, 2, 1);
        }

        assertThat(from(0).get(id(2))).isEqualTo(alone).isCloseTo(0.1 * ON, within(NOISE));
    }

    @Test
    @Tag("slow")
    void sybilsBehindAHundredEdgesGetWhatTheirWorkBuysWhateverTheirNumber() {
        double few = sybilShare(100, 0.1);

        assertThat(few).isBetween(0.0005, 0.005);
        assertThat(sybilShare(4_000, 0.1)).isLessThan(0.005).isCloseTo(few, within(few / 10));
        assertThat(sybilShare(4_000, 1)).as("with as much work as honest nodes").isBetween(5 * few, 10 * few);
    }

    /** Of all chances, over 50 honest observers; each Sybil vouches fully for 20 others. */
    private double sybilShare(int sybils, double attackWeight) {
        Random random = new Random(SEED);
        honestGraph(random);
        for (int edge = 0; edge < 100; edge++) {
            vouch(random.nextInt(HONEST), HONEST + edge, attackWeight);
        }
        for (int edge = 0; edge < 20 * sybils; edge++) {
            vouch(HONEST + edge / 20, HONEST + random.nextInt(sybils), 1);
        }
        double all = 0;
        double theirs = 0;
        for (int observer = 10; observer < HONEST; observer += 20) {
            for (Map.Entry<NodeId, Double> chance : from(observer).entrySet()) {
                all += chance.getValue();
                theirs += chance.getKey().compareTo(id(HONEST)) >= 0 ? chance.getValue() : 0;
            }
        }
        System.out.printf(
                Locale.ROOT,
                "HittingWalkTest seed %d: %d Sybils, weight %.1f: %.2f %%%n",
                SEED,
                sybils,
                attackWeight,
                100 * theirs / all);
        return theirs / all;
    }

    /** Preferential attachment, six links for each new node. */
    private void honestGraph(Random random) {
        graph.clear();
        List<Integer> ends = new ArrayList<>(List.of(0));
        for (int node = 1; node < HONEST; node++) {
            int before = ends.size();
            for (int link = 0; link < 6; link++) {
                int other = ends.get(random.nextInt(before));
                vouch(node, other, 1);
                vouch(other, node, 1);
                ends.addAll(List.of(node, other));
            }
        }
    }

    private Map<NodeId, Double> from(int start) {
        return HittingWalk.from(id(start), node -> graph.getOrDefault(node, Map.of()), SEED);
    }

    private void vouch(int issuer, int subject, double weight) {
        graph.computeIfAbsent(id(issuer), node -> new TreeMap<>()).put(id(subject), weight);
    }

    private static NodeId id(int number) {
        return NodeId.of(ByteBuffer.allocate(32).putInt(number).array());
    }
}
