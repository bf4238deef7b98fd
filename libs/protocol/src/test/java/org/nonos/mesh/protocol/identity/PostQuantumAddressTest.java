package org.nonos.mesh.protocol.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pq-SHORT.",
                "q-HASH.",
                "-HASH.",
                "HASH.",
                "pqHASH.",
                "pq_HASH.",
                "pq-.",
                "pq-HASH.www.",
                "a.q-HASH."
            })
    void aDamagedKeyLabelIsRefusedInsteadOfBeingTakenForASubdomain(String front) {
        String hash = bound.text().substring(3, 55);
        String damaged = front.replace("SHORT", hash.substring(2)).replace("HASH", hash) + plain.text();

        assertThat(ServiceAddress.parse(ServiceAddress.withoutSubdomains(damaged)))
                .asString()
                .contains("a post-quantum address begins with pq-");
    }

    @Test
    void onlyAVisitorWithAPostQuantumAddressIsToldToCheckIt() {
        assertThat(ServiceAddress.adviceIfUnreachable(bound.text())).contains("pq-");
        assertThat(ServiceAddress.adviceIfUnreachable(plain.text())).doesNotContain("pq-");
    }
}
