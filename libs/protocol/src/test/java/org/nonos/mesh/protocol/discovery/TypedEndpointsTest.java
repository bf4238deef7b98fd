package org.nonos.mesh.protocol.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Decoded;

class TypedEndpointsTest {

    private static final int LINK_PORT = 40_511;

    private static List<String> read(String... typed) {
        return TypedEndpoints.read(List.of(typed), LINK_PORT).asOptional().orElseThrow().stream()
                .map(Endpoint::text)
                .toList();
    }

    private static String refusal(String typed, int port) {
        return TypedEndpoints.read(List.of(typed), port) instanceof Decoded.Refused<List<Endpoint>> refused
                ? refused.detail()
                : "";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "192.0.2.7:40511; 192.0.2.8:40512",
                "192.0.2.7:40511;192.0.2.8:40512",
                "192.0.2.7:40511,192.0.2.8:40512",
                "192.0.2.7:40511 192.0.2.8:40512",
                "\"192.0.2.7:40511; 192.0.2.8:40512\"",
                "192.0.2.7:40511\u00a0;\t192.0.2.8:40512 ; 192.0.2.7:40511;"
            })
    void whateverStandsBetweenTwoTheyAreTwo(String typed) {
        assertThat(read(typed)).containsExactly("192.0.2.7:40511", "192.0.2.8:40512");
    }

    @ParameterizedTest
    @CsvSource({
        "http://192.0.2.7:40511/, 192.0.2.7:40511",
        "HTTPS://node.example.org:443/path?a#b, node.example.org:443",
        "https://[2001:db8::7]:40600/, [2001:db8::7]:40600",
        "192.0.2.7, 192.0.2.7:40511",
        "Node.Example.org, node.example.org:40511",
        "[2001:db8::7], [2001:db8::7]:40511",
        "[2001:db8::7]:40600, [2001:db8::7]:40600",
        "2001:db8::7, [2001:db8::7]:40511",
        "2001:db8::7:40600, [2001:db8::7]:40600",
        "2001:db8::7:4060, [2001:db8::7]:4060",
        "2001:db8:1:2:3:4:5:6, [2001:db8:1:2:3:4:5:6]:40511",
        "2001:db8:1:2:3:4:5:6:80, [2001:db8:1:2:3:4:5:6]:80",
        "0.0.0.0:40600, 0.0.0.0:40600"
    })
    void anEndpointIsReadAsItIsTyped(String typed, String meant) {
        Endpoint expected = Endpoint.parse(meant).asOptional().orElseThrow();
        assertThat(read(typed)).containsExactly(expected.text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2.7:99999    | the port must be 1 to 65535",
                "192.0.2.7:         | the port must be 1 to 65535",
                "192.0.2.7:http     | the port must be 1 to 65535",
                "https://192.0.2.7/ | the port is missing; write 192.0.2.7:PORT",
                "2001:db8::1:8      | is ambiguous, because its last part could be a port; write [2001:db8:0:0:0:0:0:1]:8 or [2001:db8::1:8]:40511",
                "a_b:40511          | the host name is not valid, or has more than 64 characters"
            })
    void whatIsNotUnderstoodIsNamed(String typed, String why) {
        assertThat(refusal("192.0.2.8:40511; " + typed, LINK_PORT)).isEqualTo("\"" + typed + "\": " + why);
    }

    @Test
    void withoutALinkPortAHostNeedsItsOwn() {
        assertThat(refusal("192.0.2.7", 0)).isEqualTo("\"192.0.2.7\": the port is missing; write 192.0.2.7:PORT");
        assertThat(refusal("192.0.2.7:40511", 0)).isEmpty();
    }

    @Test
    void placesKeepNamesThatNoEndpointHas() {
        assertThat(TypedEndpoints.places(List.of("http://my_node:40512/; my_node:40512 ;[fe80::1%eth0]:40512", "")))
                .containsExactly("my_node:40512", "[fe80::1%eth0]:40512");
    }

    @Test
    void nothingIsNoEndpoint() {
        assertThat(read()).isEmpty();
        assertThat(read("", " ; ")).isEmpty();
    }
}
