package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.protocol.layer.Layer;
import reactor.core.publisher.Mono;

class LayersHealthTest {
    private static final Mono<LayerStatus> STARTED = Mono.just(LayerStatus.getDefaultInstance());

    private Mono<LayerStatus> state = STARTED;
    private final LayersHealth layers = new LayersHealth(_ -> true, layer -> layer == Layer.STATE ? state : STARTED);

    @Test
    void theNodeIsNotReadyUntilTheGatewayCanCallEveryAttachedLayer() {
        state = Mono.error(Status.UNAVAILABLE.asRuntimeException());
        assertThat(layers.health().getDetails()).containsEntry("missing", List.of("state"));

        state = STARTED;
        assertThat(layers.health().getStatus().getCode()).isEqualTo("UP");

        state = Mono.error(Status.UNAVAILABLE.asRuntimeException());
        assertThat(layers.health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void aLayerThatIsStillStartingKeepsTheNodeUnreadyAndShowsItsProgress() {
        state = Mono.just(
                LayerStatus.newBuilder().setStarting("It has read 7 records.").build());

        assertThat(layers.health().getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
        assertThat(layers.health().getDetails()).containsEntry("progress", Map.of("state", "It has read 7 records."));
    }

    @Test
    void aSlowLayerIsAskedOnceAndItsLateAnswerCounts() {
        CompletableFuture<LayerStatus> late = new CompletableFuture<>();
        state = Mono.fromFuture(late);
        assertThat(layers.health().getDetails()).containsEntry("missing", List.of("state"));

        state = STARTED;
        assertThat(layers.health().getDetails()).containsEntry("missing", List.of("state"));

        state = Mono.never();
        late.complete(LayerStatus.getDefaultInstance());
        assertThat(layers.health().getStatus().getCode()).isEqualTo("UP");
    }
}
