package org.nonos.mesh.protocol.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialScopeTest {

    @ParameterizedTest
    @CsvSource({
        "ANY, 127.0.0.1 127.9.9.9 0.0.0.0 0.1.2.3 :: ::1 ::127.0.0.1 ::ffff:127.0.0.1 64:ff9b::7f00:1 localhost",
        "PRIVATE, 10.0.0.1 172.31.0.1 192.168.1.1 169.254.0.1 100.64.0.1 224.0.0.1 255.255.255.255",
        "PRIVATE, fd00::1 fe80::1 fec0::1 ff02::1 ::ffff:10.0.0.1 64:ff9b::a00:1 64:ff9b:1::1 2002:c0a8:101::1",
        "PRIVATE, nas nas.local",
        "PUBLIC, 192.0.2.1 172.32.0.1 2001:db8::1 64:ff9b::c000:201 2002:c000:201::1 mirror.example.org"
    })
    void anAddressHasTheScopeOfThePlaceToWhichItLeads(DialScope scope, String hosts) {
        for (String host : hosts.split(" ", -1)) {
            assertThat(DialScope.of(new Endpoint(host, 1))).as(host).isEqualTo(scope);
        }
    }

    @Test
    void aScopeAllowsItsOwnAddressesAndTheMorePublicOnes() {
        assertThat(DialScope.values()).filteredOn(it -> allows(it, "7f000001")).containsExactly(DialScope.ANY);
        assertThat(DialScope.values())
                .filteredOn(it -> allows(it, "00000000000000000000ffff0a000001"))
                .containsExactly(DialScope.ANY, DialScope.PRIVATE);
        assertThat(DialScope.values()).allMatch(it -> allows(it, "c0000201"));
    }

    private static boolean allows(DialScope scope, String address) {
        return scope.allows(HexFormat.of().parseHex(address));
    }
}
