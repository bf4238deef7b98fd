package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.expose.ServicesProperties;
import org.nonos.mesh.kit.boot.DataFolderSettings;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** Settings files as people leave them, up to what the gateway sees. */
class SavedSettingsTest {

    @SpringBootConfiguration
    @EnableConfigurationProperties({GatewayProperties.class, ServicesProperties.class})
    static class Settings {}

    @TempDir
    Path home;

    private GatewayProperties start(String form) throws IOException {
        return start(form, GatewayProperties.class);
    }

    private <T> T start(String form, Class<T> properties) throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/settings/" + form + ".properties")) {
            Files.copy(file, home.resolve("mesh.properties"), StandardCopyOption.REPLACE_EXISTING);
        }
        SpringApplication application = new SpringApplication(Settings.class);
        application.setDefaultProperties(Map.of(
                "spring.config.additional-location", DataFolderSettings.LOCATION,
                "spring.main.web-application-type", "none",
                "spring.main.banner-mode", "off"));
        try (ConfigurableApplicationContext context = application.run("--mesh.data-dir=" + home)) {
            return context.getBean(properties);
        }
    }

    @Test
    void aNameWithoutValueHasTheDefault() throws IOException {
        assertThat(start("empty-port", ServicesProperties.class).socksPort()).isEqualTo(40_513);
    }

    @Test
    void aPathMayHaveUmlauts() throws IOException {
        assertThat(start("umlaut-path").passphraseFile()).isEqualTo(Path.of("/srv/Schlüssel/passphrase.txt"));
    }

    @Test
    void endpointsAreReadAsTheyWerePasted() throws IOException {
        assertThat(start("endpoints-semicolon").advertisedEndpoints())
                .containsExactly("192.0.2.7:40511", "192.0.2.8:40511");
        assertThat(start("endpoint-url").advertisedEndpoints()).containsExactly("192.0.2.7:40511");
    }

    @Test
    void anEndpointWithoutAPossiblePortEndsTheStart() {
        assertThatThrownBy(() -> start("endpoint-bad-port"))
                .rootCause()
                .hasMessage("mesh.gateway.advertised-endpoints must be like 192.0.2.1:40511 or [2001:db8::1]:40511;"
                        + " \"192.0.2.7:99999\": the port must be 1 to 65535");
    }
}
