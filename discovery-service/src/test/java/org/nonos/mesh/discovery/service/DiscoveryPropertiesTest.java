package org.nonos.mesh.discovery.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class DiscoveryPropertiesTest {

    private static DiscoveryProperties with(String key, String value) {
        return new Binder(new MapConfigurationPropertySource(Map.of("mesh.discovery." + key, value)))
                .bindOrCreate("mesh.discovery", DiscoveryProperties.class);
    }

    @Test
    void endpointsAreReadAsTheyWerePasted() {
        String typed = "http://192.0.2.7:40512/; 192.0.2.8:40512";
        assertThat(with("advertised-endpoints", typed).advertisedEndpoints())
                .containsExactly("192.0.2.7:40512", "192.0.2.8:40512");
        assertThat(with("unicast-targets", typed + ", a_long-name.cluster.local:40512")
                        .unicastTargets())
                .containsExactly("192.0.2.7:40512", "192.0.2.8:40512", "a_long-name.cluster.local:40512");
    }

    @Test
    void whatIsNotUnderstoodIsNamedWithItsSetting() {
        assertThatThrownBy(() -> with("advertised-endpoints", "192.0.2.8:40511; 192.0.2.7:99999"))
                .rootCause()
                .hasMessage("mesh.discovery.advertised-endpoints must be host:port with a port of 1 to 65535;"
                        + " \"192.0.2.7:99999\": the port must be 1 to 65535");
        assertThatThrownBy(() -> with("unicast-targets", "192.0.2.8:40512; 192.0.2.7:99999"))
                .rootCause()
                .hasMessage("mesh.discovery.unicast-targets must be host:port with a port of 1 to 65535, but is"
                        + " \"192.0.2.7:99999\"");
    }
}
