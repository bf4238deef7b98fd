package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.event.OperatorEventService;

/** Whole gateways without gossip: what one sent earlier reaches the other over their link, and stays. */
@Tag("slow")
class StoredEventsTest {
    @TempDir
    Path temp;

    @Test
    void aLaterNodeFetchesAnEventAndKeepsItAndThePinAcrossARestart() throws Exception {
        String address;
        try (TestGateway issuer = new TestGateway(temp.resolve("issuer"), Map.of());
                TestGateway later = new TestGateway(temp.resolve("later"), Map.of())) {
            address = issuer.id.onionAddress().text();
            events(issuer)
                    .send(events(issuer).sign("maintenance", new TreeMap<>()), Optional.empty())
                    .block();
            later.dial(issuer);
            TestGateway.await(
                    "fetched",
                    () -> events(later).newest(Long.MAX_VALUE, 1).block().total() > 0);
        }
        try (TestGateway restarted = new TestGateway(temp.resolve("later"), Map.of())) {
            assertThat(restarted.call("GET", "operator-events", "").body())
                    .contains("maintenance", "\"postQuantum\":true");
            assertThat(restarted.call("GET", "pins", "").body()).contains(address);
            // Routing keeps a pin too, and does not run here, so the call must not report success.
            assertThat(restarted.call("DELETE", "pins/" + address, ""))
                    .matches(answer ->
                            answer.statusCode() == 503 && answer.body().contains("routing"));
            assertThat(temp.resolve("later/gateway/pins")).isEmptyFile();
        }
    }

    @Test
    void aRetryGetsTheFirstEventAlthoughItsAnswerWasNeverStored() throws Exception {
        String order = "{\"type\":\"orders\",\"text\":\"pay 100\"}";
        HttpResponse<String> first;
        try (TestGateway gateway = new TestGateway(temp, Map.of())) {
            first = gateway.postWithKey("operator-events", "a", order);
        }
        Files.delete(temp.resolve("gateway/idempotency.db"));

        try (TestGateway restarted = new TestGateway(temp, Map.of())) {
            assertThat(restarted
                            .postWithKey("operator-events", "a", order.replace("100", "900"))
                            .statusCode())
                    .isEqualTo(422);
            HttpResponse<String> retry = restarted.postWithKey("operator-events", "a", order);

            assertThat(retry.statusCode()).isEqualTo(201);
            assertThat(retry.body()).isEqualTo(first.body());
            assertThat(retry.headers().firstValue("Idempotent-Replayed")).contains("true");
            assertThat(first.headers().firstValue("Idempotent-Replayed")).isEmpty();
            assertThat(events(restarted).newest(Long.MAX_VALUE, 9).block().total())
                    .isOne();

            HttpResponse<String> another = restarted.postWithKey("operator-events", "b", order);

            assertThat(another.statusCode()).isEqualTo(201);
            assertThat(another.body()).isNotEqualTo(first.body());
        }
    }

    private static OperatorEventService events(TestGateway gateway) {
        return gateway.context.getBean(OperatorEventService.class);
    }
}
