package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;

@Tag("slow")
class ServicesLifecycleTest {

    @Test
    void aSocksPortThatIsTakenIsToldAndHadOnceItIsFree(@TempDir Path data) throws IOException {
        ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        int port = other.getLocalPort();
        try (TestGateway gateway = TestGateway.withoutHttp(data, Map.of("mesh.gateway.socks-port", port))) {
            SocksServer socks = gateway.context.getBean(SocksServer.class);
            Findings findings = gateway.context.getBean(Findings.class);
            assertThat(socks.address()).isEmpty();
            assertThat(unavailable(findings))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.sentence()).contains("port " + port));
            other.close();
            TestGateway.await("the port is bound", () -> !socks.address().isEmpty());
            assertThat(socks.address()).isEqualTo("127.0.0.1:" + port);
            TestGateway.await("the finding is gone", () -> unavailable(findings).isEmpty());
        } finally {
            other.close();
        }
    }

    private static List<Finding> unavailable(Findings findings) {
        return findings.standing().stream()
                .filter(finding -> finding.code().equals("GATEWAY-SOCKS-UNAVAILABLE"))
                .toList();
    }
}
