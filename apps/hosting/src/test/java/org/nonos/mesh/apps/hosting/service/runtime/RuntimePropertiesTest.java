package org.nonos.mesh.apps.hosting.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimePropertiesTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.1, false, true", "::1, false, true", "0.0.0.0, false, false", "0.0.0.0, true, true"})
    void aSitesPortChecksHostNamesOnLoopbackOrOnRequest(String address, boolean requested, boolean checks) {
        assertThat(new RuntimeProperties(null, requested)
                        .checksHostsAt(new InetSocketAddress(InetAddress.ofLiteral(address), 8080)))
                .isEqualTo(checks);
    }
}
