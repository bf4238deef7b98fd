package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;

/** A feature that the gateway has never heard of, as CONTRIBUTING.md describes it. */
class FeatureTest {

    @ConfigurationProperties("greeter")
    record GreeterProperties(String greeting) implements FeatureSettings {
        @Override
        public BackupRules backupRules() {
            return new BackupRules(Set.of("greeter.key"), Set.of("greeter-cache"));
        }
    }

    @ApiEndpoint(summary = "greets")
    record ShowGreeting(GreeterProperties properties) {
        @GetMapping("/greeting")
        String greeting() {
            return properties.greeting();
        }
    }

    @GatewayFeature
    @EnableConfigurationProperties(GreeterProperties.class)
    @Import(ShowGreeting.class)
    static class GreeterConfiguration {
        @Bean
        FindingSource greeterFindings() {
            return findings ->
                    findings.raise(Finding.info("GATEWAY-GREETER", "Nobody was greeted.", "Ask for a greeting."));
        }
    }

    @Import({TestGateway.Application.class, GreeterConfiguration.class})
    static class WithGreeter {}

    @Test
    void aFeatureRegistersItsEndpointSettingFindingAndFiles(@TempDir Path data) throws Exception {
        try (TestGateway gateway = new TestGateway(WithGreeter.class, data, Map.of("greeter.greeting", "hello"))) {
            assertThat(gateway.call("GET", "greeting", "").body()).isEqualTo("hello");
            assertThat(gateway.blocking().status(Empty.getDefaultInstance()).getFindingsList())
                    .anyMatch(finding -> finding.getCode().equals("GATEWAY-GREETER"));
        }
        BackupRules rules = BackupRules.parse(Files.readString(data.resolve("gateway/backup-rules")));
        assertThat(rules.identity())
                .contains("greeter.key", "identity.key", "services.json", "overlay-services", "hidden");
        assertThat(rules.skipped()).contains("greeter-cache", "admin-url", "runner");
    }
}
