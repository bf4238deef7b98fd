package org.nonos.mesh.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;

class AllowedHostsTest {

    private final AllowedHosts hosts =
            new AllowedHosts(List.of("Shop.example.org", "*.cdn.example")).with(List.of("state:9645"));

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:8080, true",
        "10.1.2.3, true",
        "'[::1]:8080', true",
        "LOCALHOST.:8080, true",
        "app.localhost, true",
        "shop.example.org:443, true",
        "a.b.cdn.example, true",
        "state:8645, true",
        "evil.example:8080, false",
        "evilcdn.example, false",
        "a.shop.example.org, false",
        "localhost.evil.example, false",
        "127.0.0.1.evil.example, false",
        "printer, false",
        "'[', false"
    })
    void onlyAddressesAndLocalOrListedNamesReachAService(String host, boolean admitted) {
        MockServerWebExchange exchange = MockServerWebExchange.from(
                MockServerHttpRequest.get("/actuator/prometheus").header("Host", host));

        new HostFilter(hosts)
                .filter(exchange, it -> {
                    it.getResponse().setStatusCode(HttpStatus.OK);
                    return it.getResponse().setComplete();
                })
                .block();

        assertThat(exchange.getResponse().getStatusCode())
                .isEqualTo(admitted ? HttpStatus.OK : HttpStatus.MISDIRECTED_REQUEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "https://shop.example.org", "shop.*", "a b"})
    void theSettingTakesOnlyNames(String entry) {
        assertThatThrownBy(() -> new HttpProperties(List.of(entry))).hasMessageContaining("mesh.http-hosts");
    }
}
