package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Mono;

class AdminGuardTest {
    @ParameterizedTest
    @CsvSource({
        "ip:*, 192.0.2.1:8640, true",
        "ip:*, [2001:db8::1]:8640, true",
        "ip:*, 192.0.2.1.example, false",
        "ip:*, cafe, false",
        "ip:*, , false",
        "localhost, 192.0.2.1, false"
    })
    void theWildcardAdmitsAddressesAndNoName(String allowed, String header, boolean admitted, @TempDir Path folder) {
        AdminGuard guard = new AdminGuard(
                AdminToken.open(folder, new SecureRandom()),
                new PublishTokens(folder, new SecureRandom(), () -> 0),
                Set.of(allowed),
                AllowedHosts.LOCAL,
                _ -> {});

        assertThat(guard.answersTo(AllowedHosts.hostOf(header))).isEqualTo(admitted);
    }

    @ParameterizedTest
    @CsvSource({
        "/actuator/prometheus, evil.example, false",
        "/actuator/health/liveness, evil.example, false",
        "/healthz, evil.example:8640, false",
        "/readyz, evil.example, false",
        "/actuator/prometheus, 10.1.2.3:8640, true",
        "/actuator/prometheus, monitored.example, true",
        "/healthz, admin.example, true",
        "/, monitored.example, false",
        "/, admin.example, true"
    })
    void healthAndMetricsAnswerOnlyToAddressesAndListedNames(
            String path, String host, boolean admitted, @TempDir Path folder) {
        AdminGuard guard = new AdminGuard(
                AdminToken.open(folder, new SecureRandom()),
                new PublishTokens(folder, new SecureRandom(), () -> 0),
                Set.of("admin.example"),
                new AllowedHosts(List.of("monitored.example")),
                _ -> {});
        AtomicBoolean passed = new AtomicBoolean();

        guard.filter(
                        MockServerWebExchange.from(
                                MockServerHttpRequest.get(path).header("Host", host)),
                        _ -> Mono.fromRunnable(() -> passed.set(true)))
                .block();

        assertThat(passed.get()).isEqualTo(admitted);
    }
}
