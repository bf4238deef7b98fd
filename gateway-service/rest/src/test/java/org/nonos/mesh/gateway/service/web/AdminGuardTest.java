package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                _ -> {});

        assertThat(guard.answersTo(AdminGuard.host(header))).isEqualTo(admitted);
    }
}
