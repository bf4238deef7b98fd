package org.nonos.mesh.gateway.service.expose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.platform.LoopbackListeners;
import org.nonos.mesh.rendezvous.ExposedService;

class TargetDialerTest {
    private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.2");

    private final Map<String, InetAddress> names = new ConcurrentHashMap<>();
    private final Findings findings = new Findings();
    private final TargetDialer dialer = new TargetDialer(List.of("web"), host ->
            new InetAddress[] {Optional.ofNullable(names.get(host)).orElseThrow(UnknownHostException::new)});

    private static ExposedService service(String host, int port) {
        return new ExposedService("0123456789abcdef", true, 80, port, List.of(), host);
    }

    private String findingAfterProbe(ExposedService... services) {
        dialer.probe(List.of(services));
        dialer.report(List.of(services), findings);
        return findings.standing().stream().map(Finding::sentence).collect(Collectors.joining());
    }

    @Test
    void aContainerThatReturnsWithAnotherAddressIsReachedThere() throws IOException {
        ExposedService web = service("web", 8080);
        names.put("web", FIRST);
        assertThat(dialer.connect(web, InetSocketAddress::getAddress)).isEqualTo(FIRST);
        names.clear();
        assertThat(findingAfterProbe(web)).contains("web:8080 (the name is not found)");
        names.put("web", SECOND);

        assertThat(dialer.connect(web, InetSocketAddress::getAddress)).isEqualTo(SECOND);
        dialer.report(List.of(web), findings);
        assertThat(findings.standing()).isEmpty();
    }

    @Test
    void aStoredHostThatIsNoLongerAllowedGetsNoConnection() {
        names.put("db", FIRST);

        assertThatThrownBy(() -> dialer.connect(service("db", 5432), address -> address))
                .hasMessageContaining("mesh.gateway.service-hosts");
    }

    @Test
    void aLocalProgramIsWatchedWithoutConnectingToIt() throws IOException {
        ExposedService local;
        try (ServerSocketChannel program = ServerSocketChannel.open().bind(new InetSocketAddress(FIRST, 0))) {
            program.configureBlocking(false);
            local = service("", program.socket().getLocalPort());
            assertThat(findingAfterProbe(local)).isEmpty();
            assertThat(program.accept()).isNull();
        }
        if (LoopbackListeners.ports().isPresent()) {
            assertThat(findingAfterProbe(local)).contains("127.0.0.1:" + local.targetPort());
        }
        assertThat(findingAfterProbe()).isEmpty();
    }
}
