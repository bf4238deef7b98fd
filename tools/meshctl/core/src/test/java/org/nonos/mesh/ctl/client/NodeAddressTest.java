package org.nonos.mesh.ctl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAddressTest {
    private static URI judge(String url, String address) {
        return NodeAddress.requirePrivateOrTls(
                NodeAddress.parse(url), _ -> new InetAddress[] {InetAddress.ofLiteral(address)});
    }

    @ParameterizedTest
    @CsvSource({
        "http://deploy.example.org, 203.0.113.7",
        "http://203.0.113.7:8640, 203.0.113.7",
        "http://[2001:db8::7]:8640, 2001:db8::7"
    })
    void noTokenCrossesTheInternetInClear(String url, String address) {
        assertThatThrownBy(() -> judge(url, address)).hasMessageContaining("https://");
    }

    @ParameterizedTest
    @CsvSource({
        "https://deploy.example.org, 203.0.113.7",
        "http://127.0.0.1:8640, 127.0.0.1",
        "http://[::1]:8640, ::1",
        "http://node.home.example, 192.168.1.7",
        "http://node.vpn.example, 100.64.0.7",
        "http://node.vpn.example, fd00::7",
        "http://mesh:8640, 203.0.113.7",
        "http://mesh-0.mesh-peers.default.svc.cluster.local:8640, 203.0.113.7"
    })
    void tlsAndPrivateNetworksAreAccepted(String url, String address) {
        assertThat(judge(url, address)).hasToString(url + "/");
    }
}
