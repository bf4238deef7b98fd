package org.nonos.mesh.protocol.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DottedAddressTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "192.0.2.1", "255.255.255.255", "010.001.09.000", "::ffff:192.0.2.1", "::1"})
    void aLiteralHasTheBytesThatTheJdkReads(String host) {
        assertThat(Endpoint.addressBytes(host))
                .isEqualTo(InetAddress.ofLiteral(host).getAddress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1.2.3", "1.2.3.4.", "1.2.3.4.5", "1..3.4", "256.0.0.1", "0001.2.3.4", "1.2.3.a"})
    void otherTextIsNoAddress(String host) {
        assertThat(Endpoint.addressBytes(host)).isEmpty();
    }
}
