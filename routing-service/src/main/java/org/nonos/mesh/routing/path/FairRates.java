package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.nonos.mesh.protocol.identity.NodeId;

/** What paths carry together if each relay divides its capacity evenly: max-min fairness, by progressive filling. */
public final class FairRates {
    private FairRates() {}

    public static double total(List<Path> paths, Map<NodeId, Double> capacities) {
        Map<NodeId, Double> left = new HashMap<>(capacities);
        List<Path> growing = new ArrayList<>(paths);
        growing.removeIf(path -> path.relays().isEmpty());
        double total = 0;
        while (!growing.isEmpty()) {
            Map<NodeId, Integer> uses = new HashMap<>();
            growing.forEach(path -> path.relays().forEach(relay -> uses.merge(relay, 1, Integer::sum)));
            ToDoubleFunction<NodeId> share = relay -> left.getOrDefault(relay, 0.0) / uses.getOrDefault(relay, 1);
            NodeId bottleneck = Collections.min(uses.keySet(), Comparator.comparingDouble(share));
            double step = share.applyAsDouble(bottleneck);
            total += step * growing.size();
            uses.forEach((relay, count) -> left.merge(relay, -step * count, Double::sum));
            growing.removeIf(path -> path.relays().contains(bottleneck));
        }
        return total;
    }
}
