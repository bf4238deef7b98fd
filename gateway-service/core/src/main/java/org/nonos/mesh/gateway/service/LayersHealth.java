package org.nonos.mesh.gateway.service;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import reactor.core.publisher.Mono;

/**
 * The node is ready once every layer has attached, and has answered the gateway that its start is complete. A layer that goes later
 * does not make the node unready: the others go on answering, and the status says which one is missing.
 */
public final class LayersHealth implements HealthIndicator {

    /** Probes time out after as little as a second. An answer that comes later counts for the next probe. */
    private static final long WAIT_MILLIS = 500;

    private final Predicate<Layer> attached;
    private final Function<Layer, Mono<LayerStatus>> status;

    /** A layer has at most one open question, because probes need no token. */
    private final Map<Layer, CompletableFuture<?>> questions = new ConcurrentHashMap<>();

    /** Holds what each layer has last said about its start, which is empty if the start is complete. */
    private final Map<Layer, String> starting = new ConcurrentHashMap<>();

    private volatile boolean complete;

    LayersHealth(Predicate<Layer> attached, Function<Layer, Mono<LayerStatus>> status) {
        this.attached = attached;
        this.status = status;
    }

    @Override
    public Health health() {
        if (complete) {
            return Health.up().build();
        }
        askAttachedLayers();
        Set<Layer> missing = allBut(attached.and(this::hasStarted));
        if (missing.isEmpty()) {
            complete = true;
            return Health.up().build();
        }
        Map<String, String> progress = missing.stream()
                .filter(layer -> !starting.getOrDefault(layer, "").isEmpty())
                .collect(Collectors.toMap(Layer::id, layer -> starting.getOrDefault(layer, "")));
        return Health.outOfService()
                .withDetail("missing", missing.stream().map(Layer::id).toList())
                .withDetails(progress.isEmpty() ? Map.of() : Map.of("progress", progress))
                .build();
    }

    private boolean hasStarted(Layer layer) {
        return "".equals(starting.get(layer));
    }

    private void askAttachedLayers() {
        starting.keySet().removeIf(attached.negate());
        CompletableFuture<?>[] open = allBut(this::hasStarted).stream()
                .filter(attached)
                .map(layer -> questions.compute(layer, (_, last) -> last == null || last.isDone() ? ask(layer) : last))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(open)
                .completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private CompletableFuture<?> ask(Layer layer) {
        return status.apply(layer)
                .doOnNext(answer -> starting.put(layer, answer.getStarting()))
                .onErrorComplete()
                .toFuture();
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
