package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.Layer;

class LayersHealthTest {
    @Test
    void theNodeIsNotReadyUntilTheGatewayCanCallEveryAttachedLayer() {
        Set<Layer> callable = EnumSet.complementOf(EnumSet.of(Layer.STATE));
        LayersHealth layers = new LayersHealth(_ -> true, callable::contains);
        assertThat(layers.health().getDetails()).containsEntry("missing", List.of("state"));
        callable.add(Layer.STATE);
        assertThat(layers.health().getStatus().getCode()).isEqualTo("UP");
        callable.clear();
        assertThat(layers.health().getStatus().getCode()).isEqualTo("UP");
    }
}
