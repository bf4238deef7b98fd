package org.nonos.mesh.gateway.service;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * The node is ready once every layer has attached, and the gateway can call it. A layer that goes later does not make the node
 * unready: the others go on answering, and the status says which one is missing.
 */
public final class LayersHealth implements HealthIndicator {

    private final Predicate<Layer> attached;
    private final Predicate<Layer> callable;
    private volatile boolean complete;

    LayersHealth(Predicate<Layer> attached, Predicate<Layer> callable) {
        this.attached = attached;
        this.callable = callable;
    }

    @Override
    public Health health() {
        Set<Layer> missing = complete ? EnumSet.noneOf(Layer.class) : allBut(attached.and(callable));
        complete = missing.isEmpty();
        return complete
                ? Health.up().build()
                : Health.outOfService()
                        .withDetail("missing", missing.stream().map(Layer::id).toList())
                        .build();
    }

    /** Returns the layers that are not attached at this moment. */
    public Set<Layer> missing() {
        return allBut(attached);
    }

    private static Set<Layer> allBut(Predicate<Layer> present) {
        Set<Layer> missing = EnumSet.complementOf(EnumSet.of(Layer.GATEWAY));
        missing.removeIf(present);
        return missing;
    }
}
