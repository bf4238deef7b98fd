package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class GatewayPropertiesTest {
    @ParameterizedTest
    @CsvSource({
        "a.example, 0, a.example:40511",
        "a.example, 40511, a.example:40511",
        "a.example, 40600, a.example:40600 a.example:40511",
        "a.example:40600, 40600, a.example:40600",
        "a.example:443, 40600, a.example:443"
    })
    void aHostWithoutAPortGetsThePublishedPortFirst(String typed, int publishedPort, String advertised) {
        GatewayProperties properties = new Binder(new MapConfigurationPropertySource(Map.of(
                        "mesh.gateway.advertised-endpoints", typed, "mesh.gateway.published-port", publishedPort)))
                .bindOrCreate("mesh.gateway", GatewayProperties.class);

        assertThat(properties.advertisedEndpoints()).containsExactly(advertised.split(" "));
    }
}
