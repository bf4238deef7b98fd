package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.service.link.DialFilter;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class DialSettingsTest {

    private static DialFilter filterOf(Map<String, String> settings) {
        return new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("mesh.gateway", GatewayProperties.class)
                .linkSettings()
                .dialFilter();
    }

    @Test
    void theScopeAndItsExceptionsReachTheLinks() {
        assertThat(filterOf(Map.of())).isEqualTo(DialFilter.NONE);
        assertThat(filterOf(
                        Map.of(DialScope.SETTING, "public", "mesh.gateway.dial-exceptions", "[fd00::2]:1,nas.local:2")))
                .isEqualTo(new DialFilter(
                        DialScope.PUBLIC,
                        List.of(new Endpoint("fd00:0:0:0:0:0:0:2", 1), new Endpoint("nas.local", 2))));
    }

    @Test
    void anExceptionWithoutAPortIsRefused() {
        assertThatThrownBy(() -> filterOf(Map.of("mesh.gateway.dial-exceptions", "10.0.0.2")))
                .rootCause()
                .hasMessageStartingWith("mesh.gateway.dial-exceptions must be like");
    }
}
