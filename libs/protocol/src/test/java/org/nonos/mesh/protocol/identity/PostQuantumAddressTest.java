package org.nonos.mesh.protocol.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Hashes;

class PostQuantumAddressTest {

    private final ServiceAddress plain = ServiceAddress.of(Hashes.domain("service"));
    private final ServiceAddress bound = plain.boundTo(Hashes.domain("key"));

    @Test
    void itIsThePlainAddressWithOneMoreLabel() {
        assertThat(bound.text()).matches("pq-[a-z2-7]{52}\\." + plain.text());
        assertThat(ServiceAddress.parse("http://www." + bound.text().toUpperCase(Locale.ROOT) + ":80/a")
                        .asOptional())
                .contains(bound);
    }

    @Test
    void subdomainsAreRemovedButTheKeyStays() {
        assertThat(ServiceAddress.withoutSubdomains("a.b." + bound.text())).isEqualTo(bound.text());
        assertThat(ServiceAddress.withoutSubdomains(bound.text())).isEqualTo(bound.text());
        assertThat(ServiceAddress.withoutSubdomains("a.pq-test." + plain.text()))
                .isEqualTo(plain.text());
    }

    @Test
    void aShortenedHashIsRefusedInsteadOfBeingTakenForASubdomain() {
        String damaged = "pq-" + bound.text().substring(5);

        assertThat(ServiceAddress.parse(ServiceAddress.withoutSubdomains(damaged))
                        .isOk())
                .isFalse();
    }
}
