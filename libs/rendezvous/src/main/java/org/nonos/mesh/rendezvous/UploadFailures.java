package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;

/** The directories at which a service's uploads fail: when each is tried again, and which need a substitute. */
final class UploadFailures {

    private static final int MAX_DIRECTORIES = 64;
    private static final int SUBSTITUTE_FROM = 2;
    private static final long FIRST_BACKOFF_MICROS = 500_000;
    private static final int MAX_DOUBLINGS = 12;

    private final Map<NodeId, Integer> counts = new BoundedMap<>(MAX_DIRECTORIES);
    private final Map<NodeId, Long> retryAtMicros = new BoundedMap<>(MAX_DIRECTORIES);

    void failed(NodeId directory, Clocks now) {
        int before = Math.min(counts.getOrDefault(directory, 0), MAX_DOUBLINGS);
        counts.put(directory, before + 1);
        retryAtMicros.put(directory, now.steadyMicros() + (FIRST_BACKOFF_MICROS << before));
    }

    void succeeded(NodeId directory) {
        counts.remove(directory);
    }

    boolean contains(NodeId directory) {
        return counts.containsKey(directory);
    }

    void endBackoff() {
        retryAtMicros.clear();
    }

    /** The nearest nodes up to the sixth that works, without those that are not to be tried yet. */
    List<NodeId> targets(List<NodeId> nearest, Clocks now) {
        List<NodeId> targets = new ArrayList<>();
        int working = 0;
        for (int i = 0; i < nearest.size() && working < DescriptorRing.DIRECTORIES; i++) {
            NodeId node = nearest.get(i);
            working += counts.getOrDefault(node, 0) < SUBSTITUTE_FROM ? 1 : 0;
            if (now.steadyMicros() >= retryAtMicros.getOrDefault(node, Long.MIN_VALUE)) {
                targets.add(node);
            }
        }
        return targets;
    }
}
