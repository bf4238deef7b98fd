package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Flux;

class EndMarkerFilterTest {
    private static final String MARKER = "0123456789abcdef".repeat(2);
    private static final String HEADER = "4 37 " + MARKER;

    private static String receive(String header, Flux<String> parts) {
        MockServerHttpRequest request = MockServerHttpRequest.post("/")
                .header(EndMarkerFilter.HEADER, header)
                .body(parts.map(part -> DefaultDataBufferFactory.sharedInstance.wrap(part.getBytes(UTF_8))));
        StringBuilder content = new StringBuilder();
        new EndMarkerFilter()
                .filter(MockServerWebExchange.from(request), exchange -> {
                    assertThat(exchange.getRequest().getHeaders().getContentLength())
                            .isEqualTo(4);
                    assertThat(exchange.getResponse().getHeaders().getConnection())
                            .containsExactly("close");
                    return exchange.getRequest()
                            .getBody()
                            .doOnNext(buffer -> content.append(buffer.toString(UTF_8)))
                            .then();
                })
                .block(Duration.ofMinutes(1));
        return content.toString();
    }

    @Test
    void theTrailerIsRemovedWhereverTheBodyIsSplit() {
        String body = "file." + MARKER;
        for (int at = 0; at <= body.length(); at++) {
            assertThat(receive(HEADER, Flux.just(body.substring(0, at), body.substring(at))))
                    .isEqualTo("file");
        }
    }

    @Test
    void aFileThatGrewIsRefused() {
        assertThatThrownBy(() -> receive(HEADER, Flux.just("files." + MARKER.substring(0, 31))))
                .hasMessageContaining("A file has changed");
    }

    @Test
    void aFileThatShrankIsRefusedWithoutWaitingForTheRest() {
        assertThatThrownBy(() -> receive(HEADER, Flux.just("fi." + MARKER).concatWith(Flux.never())))
                .hasMessageContaining("A file has changed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-4 37 ", "6 37 ", "4 37 0"})
    void aMalformedHeaderIsRefused(String start) {
        assertThatThrownBy(() -> receive(start + MARKER, Flux.empty())).hasMessageContaining(EndMarkerFilter.HEADER);
    }
}
