package org.nonos.mesh.kit.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.grpc.Context;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.LoggedLines;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class TracingTest {

    private static final String PARENT = "00-" + "ab".repeat(16) + "-" + "cd".repeat(8) + "-01";

    @Test
    void onlyAWellFormedHeaderIsContinued() {
        assertThat(new Tracing().request(PARENT).trace().header()).isEqualTo(PARENT);
        for (String wrong : List.of(
                "",
                PARENT + "\n",
                PARENT.substring(1),
                PARENT.replace("ab", "00"),
                PARENT.replace("cd", "00"),
                PARENT.replace("ab", "AB"),
                PARENT.replace("00-", "ff-"),
                PARENT.repeat(200))) {
            assertThat(TraceContext.ofHeader(wrong)).as(wrong).isNull();
            assertThat(new Tracing().request(wrong).trace().traceId()).matches("[0-9a-f]{32}");
        }
    }

    @Test
    void carriedWorkKeepsTheTraceButOutlivesItsCall() throws Exception {
        TraceContext trace = TraceContext.random();
        List<Object> seen = new ArrayList<>();
        Runnable work;
        try (Context.CancellableContext call = trace.grpcContext().withCancellation()) {
            work = call.call(() -> TraceContext.carry(() -> seen.addAll(
                    List.of(TraceContext.current(), Context.current().isCancelled()))));
        }

        work.run();

        assertThat(seen).containsExactly(trace, false);
        assertThat(TraceContext.current()).isNull();
    }

    @Test
    void wrongSettingsAreRefusedWithoutQuotingAPassword() {
        for (String wrong : List.of(
                "jaeger:4318",
                "http://me:walrus@jaeger",
                "http://jaeger/?key=walrus",
                "http://walrus x",
                "http://a:99999")) {
            assertThatThrownBy(() -> new TracingProperties(wrong, 1))
                    .hasMessageStartingWith("mesh.tracing.endpoint")
                    .hasMessageNotContaining("walrus");
        }
        assertThatThrownBy(() -> new TracingProperties("", 10)).hasMessageContaining("between 0 and 1");
        assertThat(new TracingProperties(" http://zipkin:9411/api/v2/spans/ ", 1).usesZipkin())
                .isTrue();
    }

    @Test
    @Tag("slow")
    void sampledSpansGoOutAsOtlpAndAFailingCollectorMakesTwoLines() throws Exception {
        BlockingQueue<String> bodies = new LinkedBlockingQueue<>();
        Queue<Integer> statuses = new LinkedBlockingQueue<>(List.of(404, 404, 200));
        HttpServer collector = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/v1/traces", exchange -> {
            try (exchange) {
                bodies.add(exchange.getRequestHeaders().getFirst("Authorization")
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
                exchange.sendResponseHeaders(statuses.remove(), -1);
            }
        });
        collector.start();
        TracingProperties settings = new TracingProperties(
                "http://127.0.0.1:" + collector.getAddress().getPort(), 0);
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of(
                                "management.opentelemetry.tracing.export.otlp.headers.authorization", "Bearer test",
                                "management.opentelemetry.resource-attributes.node", "first-node")));
        try (LoggedLines log = new LoggedLines(ReportingExporter.class);
                Tracing tracing = new Tracing(new SimpleMeterRegistry(), settings, environment)) {
            for (int batch = 0; batch < 3; batch++) {
                tracing.request(null).end("GET /dropped", "200", false);
                tracing.request(PARENT).end("GET /chosen", "200", false);

                assertThat(bodies.poll(1, TimeUnit.MINUTES))
                        .contains("Bearer test", "first-node", "service.namespace", "service.version", "GET /chosen")
                        .doesNotContain("GET /dropped");
            }
            await().untilAsserted(() -> assertThat(log.lines)
                    .satisfiesExactly(
                            line -> assertThat(line).contains("does not accept"),
                            line -> assertThat(line).contains("again")));
        } finally {
            collector.stop(0);
        }
    }

    /** Zipkin's exporter is older than the SDK, so this test also shows that the two still fit together. */
    @Test
    @Tag("slow")
    void spansGoOutInZipkinsFormat() throws Exception {
        BlockingQueue<String> bodies = new LinkedBlockingQueue<>();
        HttpServer collector =
                HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/api/v2/spans", exchange -> {
                    try (exchange) {
                        bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                        exchange.sendResponseHeaders(202, -1);
                    }
                });
        collector.start();
        TracingProperties settings = new TracingProperties(
                "http://127.0.0.1:" + collector.getAddress().getPort() + "/api/v2/spans", 0);
        try (Tracing tracing = new Tracing(new SimpleMeterRegistry(), settings, new StandardEnvironment())) {
            tracing.request(PARENT).end("GET /chosen", "200", false);

            assertThat(bodies.poll(1, TimeUnit.MINUTES)).contains("\"traceId\":\"" + "ab".repeat(16), "get /chosen");
        } finally {
            collector.stop(0);
        }
    }
}
