package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MakeTicketTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            example.org                       | true
            192.0.2.1:40511, [2001:db8::1]:80 | true
            http://example.org:40511/         | true
            http://127.0.0.1:1/x y            | false
            http://127.0.0.1:1/x              | false
            my server                         | false
            """)
    void anAddressHasNeitherAPathNorABlank(String typed, boolean accepted) {
        assertThat(MakeTicket.isHostList(typed)).isEqualTo(accepted);
    }
}
