package org.nonos.mesh.apps.sharing.service.webmirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisitorLimitsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 192.0.2.1, 192.0.2.2            | c0000202
            2 | 192.0.2.1, 192.0.2.2            | c0000201
            2 | 192.0.2.9,192.0.2.1,192.0.2.2   | c0000201
            2 | 2001:db8:1:2ff::1, 192.0.2.2    | 20010db8000102
            2 | 192.0.2.2                       | ''
            1 | 192.0.2.2,                      | ''
            """)
    void theVisitorIsTheFirstAddressThatAProxyAppended(int proxies, String header, String visitor) {
        VisitorLimits limits = new VisitorLimits(new WebMirrorProperties("", "", "::1", 0, 8, 1, 0, proxies), () -> 0);

        assertThat(limits.visitorOf(List.of(header))).isEqualTo(visitor);
    }
}
