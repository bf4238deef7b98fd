package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class HeapDefaultsTest {

    private static final String RECORDS = "mesh.discovery.limits.max-records";
    private static final String NODES = "mesh.routing.limits.max-nodes";

    private static StandardEnvironment withHeap(long mib, Map<String, Object> settings) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("settings", settings));
        HeapDefaults.addTo(environment, mib << 20);
        return environment;
    }

    @Test
    void theSmallestDocumentedHeapKeepsRoomForTheNodeAndItsCapsules() {
        StandardEnvironment node = withHeap(120, Map.of());

        assertThat(node.getProperty(RECORDS)).isEqualTo("551");
        assertThat(node.getProperty("mesh.trust.limits.max-statements")).isEqualTo("17644");
        assertThat(node.getProperty("mesh.gossip.limits.pending-bytes")).isEqualTo("4516943");
        assertThat(node.getProperty("mesh.gossip.limits.pending-bytes-per-peer"))
                .isEqualTo("564618");
    }

    @Test
    void theUsualHeapsOfANodeAndOfAServiceKeepTheUsualLimits() {
        assertThat(withHeap(494, Map.of()).getProperty(RECORDS)).isNull();
        assertThat(withHeap(222, Map.of("mesh.layers", "discovery")).getProperty(RECORDS))
                .isNull();
        assertThat(withHeap(222, Map.of()).getProperty(RECORDS)).isNotNull();
    }

    @Test
    void whatTheOperatorHasSetStaysValid() {
        StandardEnvironment node = withHeap(120, Map.of(NODES, "9000", RECORDS + "-per-introducer", "4096"));

        assertThat(node.getProperty(NODES)).isEqualTo("9000");
        assertThat(node.getProperty(RECORDS)).isNull();
    }
}
