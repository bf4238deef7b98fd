package org.nonos.mesh.kit.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Lowers the default limits of the large tables in proportion to a small heap, so that other nodes cannot fill the heap by filling
 * those tables. A limit that the operator has set stays as it is.
 */
public final class HeapDefaults implements EnvironmentPostProcessor, Ordered {

    /** The usual limits fit a node's usual heap of 512 MiB, of which the JVM reports a little less. */
    private static final long FULL_NODE_BYTES = 480L << 20;

    /** They also fit a process with one layer, which gets 230 MiB under Compose and Helm. */
    private static final long FULL_SERVICE_BYTES = 200L << 20;

    /** An idle node takes 30 MiB, and a million capsules as much again. Neither shrinks with the tables. */
    private static final long FIXED_NODE_BYTES = 64L << 20;

    /** Below this share, some totals would be smaller than the default limits of their parts. */
    private static final double LEAST_SHARE = 1.0 / 8;

    private static final Map<String, Long> USUAL = Map.of(
            "mesh.discovery.limits.max-records", 4_096L,
            "mesh.discovery.limits.max-records-per-introducer", 512L,
            "mesh.trust.limits.max-statements", 131_072L,
            "mesh.routing.limits.max-nodes", 4_096L,
            "mesh.gossip.limits.seen-per-lane", 16_384L,
            "mesh.gossip.limits.recent-bytes-per-lane", 4L << 20,
            "mesh.gossip.limits.pending-bytes", 32L << 20,
            "mesh.gossip.limits.pending-bytes-per-peer", 4L << 20,
            "mesh.gossip.limits.queue-bytes", 32L << 20);

    /** Names for each total the limit of a part, which must not exceed it. */
    private static final Map<String, String> PARTS = Map.of(
            "mesh.discovery.limits.max-records", "mesh.discovery.limits.max-records-per-introducer",
            "mesh.gossip.limits.pending-bytes", "mesh.gossip.limits.pending-bytes-per-peer",
            "mesh.gossip.limits.queue-bytes", "mesh.gossip.limits.queue-bytes-per-lane");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        addTo(environment, Runtime.getRuntime().maxMemory());
    }

    static void addTo(ConfigurableEnvironment environment, long heapBytes) {
        long layers = Stream.of(Layer.values())
                .filter(layer -> MeshApplication.runsHere(environment, layer))
                .count();
        double share = Math.max(
                LEAST_SHARE,
                layers > 1
                        ? (double) (heapBytes - FIXED_NODE_BYTES) / (FULL_NODE_BYTES - FIXED_NODE_BYTES)
                        : (double) heapBytes / FULL_SERVICE_BYTES);
        if (share >= 1) {
            return;
        }
        Map<String, Object> lowered = new HashMap<>();
        USUAL.forEach((key, usual) -> {
            // An operator who has set the limit of a part relies on the usual total.
            if (!PARTS.containsKey(key) || !environment.containsProperty(PARTS.get(key))) {
                lowered.put(key, Long.toString(Math.round(usual * share)));
            }
        });
        environment.getPropertySources().addLast(new MapPropertySource("small-heap", lowered));
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }
}
