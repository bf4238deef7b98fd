package org.nonos.mesh.gateway.service.socks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstBytesTest {

    @Test
    void aBrowserIsKnownHoweverItsRequestIsCut() {
        String request = "GET / HTTP/1.1\r\nHost: a.mesh\r\nUser-Agent: Mozilla/5.0\r\n\r\n";
        for (int length = 1; length < request.length(); length++) {
            assertThat(FirstBytes.of(request.substring(0, length), false)).isEmpty();
        }
        assertThat(FirstBytes.of(request, false)).contains(FirstBytes.BROWSER);
        assertThat(FirstBytes.of("GET /" + "a".repeat(100), true)).contains(FirstBytes.BROWSER);
    }

    @Test
    void otherProgramsAreNotKeptWaiting() {
        Map.of(
                        "POST / HTTP/1.1\r\nUser-Agent: git\r\n\r\n\nOrigin: in the body",
                        FirstBytes.HTTP,
                        "SSH-2.0",
                        FirstBytes.OTHER,
                        "PING\r\n",
                        FirstBytes.OTHER,
                        "\5",
                        FirstBytes.OTHER,
                        "\26",
                        FirstBytes.TLS,
                        "",
                        FirstBytes.NONE)
                .forEach((start, kind) ->
                        assertThat(FirstBytes.of(start, false)).as(start).contains(kind));
    }
}
