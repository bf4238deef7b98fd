package org.nonos.mesh.gateway.service;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.gateway.service.expose.ServicesConfiguration;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.realm.RealmConfiguration;
import org.nonos.mesh.kit.boot.KitAutoConfiguration;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.gateway.AttachHello;
import org.nonos.mesh.local.gateway.DialPeer;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LayerDown;
import org.nonos.mesh.local.gateway.LayerUp;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;

/** A gateway in a Spring context of its own, with whatever other layers a test puts beside it. */
final class TestGateway implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final ConfigurableApplicationContext context;
    final NodeId id;
    private final Path tokenFile;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    /** The core with SOCKS and onion services, and no other feature. */
    @ImportAutoConfiguration({
        KitAutoConfiguration.class,
        GatewayAutoConfiguration.class,
        RealmConfiguration.class,
        ServicesConfiguration.class
    })
    @Import(SimpleMeterRegistry.class)
    static class WithoutHttp {}

    TestGateway(Path dataDir, Map<String, Object> settings, LocalService... beside) {
        this(Application.class, dataDir, settings, beside);
    }

    /** Starts several times faster than a whole gateway. */
    static TestGateway withoutHttp(Path dataDir, Map<String, Object> settings, LocalService... beside) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("spring.main.web-application-type", "none");
        return new TestGateway(WithoutHttp.class, dataDir, all, beside);
    }

    TestGateway(Class<?> application, Path dataDir, Map<String, Object> settings, LocalService... beside) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "mesh.data-dir",
                dataDir.toString(),
                "mesh.realm",
                "gateway-test",
                "mesh.local.mode",
                "in-process",
                "mesh.gateway.loopback",
                true,
                "mesh.gateway.link-port",
                0,
                "mesh.gateway.beacon-enabled",
                false,
                "mesh.gateway.admin-port",
                0));
        all.put("mesh.gateway.socks-port", 0);
        all.put("spring.main.web-application-type", "reactive");
        all.put("spring.main.banner-mode", "off");
        all.put("management.endpoints.web.exposure.include", "health,prometheus");
        all.put("management.endpoint.health.probes.enabled", "true");
        all.put("management.endpoint.health.probes.add-additional-paths", "true");
        all.put("management.endpoint.health.group.readiness.include", "readinessState,layers");
        all.put("logging.level.root", "warn");
        all.put("spring.reactor.netty.shutdown-quiet-period", "0s");
        all.putAll(settings);
        ApplicationContextInitializer<GenericApplicationContext> layers = c -> {
            for (LocalService service : beside) {
                c.registerBean("beside-" + service.layer().id(), LocalService.class, () -> service);
            }
        };
        context = new SpringApplicationBuilder(application)
                .initializers(layers)
                .properties(all)
                .run();
        id = NodeId.of(identity().getNodeId().toByteArray());
        tokenFile = dataDir.resolve("gateway/admin-token");
    }

    GatewayGrpc.GatewayStub stub() {
        return GatewayGrpc.newStub(channels().to(Layer.GATEWAY));
    }

    GatewayGrpc.GatewayBlockingStub blocking() {
        return GatewayGrpc.newBlockingStub(channels().to(Layer.GATEWAY)).withDeadlineAfter(10, TimeUnit.SECONDS);
    }

    LocalChannels channels() {
        return context.getBean(LocalChannels.class);
    }

    IdentityResponse identity() {
        return blocking().identity(Empty.getDefaultInstance());
    }

    Links links() {
        return context.getBean(Links.class);
    }

    String adminUrl() {
        return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    }

    /** Calls the admin API with the token, as a client's program does. */
    HttpResponse<String> call(String method, String path, String type, byte[] body) throws Exception {
        return HTTP.send(request(method, path, type, body).build(), BodyHandlers.ofString());
    }

    HttpResponse<String> postWithKey(String path, String key, String json) throws Exception {
        HttpRequest.Builder request = request("POST", path, "application/json", json.getBytes(StandardCharsets.UTF_8));
        return HTTP.send(request.header("Idempotency-Key", key).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String method, String path, String type, byte[] body) throws Exception {
        return HttpRequest.newBuilder(URI.create(adminUrl() + "/api/v1/" + path))
                .header("Authorization", "Bearer " + Files.readString(tokenFile).strip())
                .header("Content-Type", type)
                .method(method, BodyPublishers.ofByteArray(body));
    }

    HttpResponse<String> call(String method, String path, String json) throws Exception {
        return call(method, path, "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    void dial(TestGateway other) {
        links().dial(other.id, other.identity().getEndpointsList());
    }

    boolean linkedTo(TestGateway other) {
        return links().find(other.id).filter(Link::isUp).isPresent();
    }

    /** A layer's line, as a layer would hold it. */
    static final class Line implements StreamObserver<LayerDown> {
        final BlockingQueue<LayerDown> heard = new LinkedBlockingQueue<>();
        final List<Throwable> errors = new ArrayList<>();
        private StreamObserver<LayerUp> up;

        void send(LayerUp.Builder message) {
            up.onNext(message.build());
        }

        void dial(TestGateway other) {
            send(LayerUp.newBuilder()
                    .setDial(DialPeer.newBuilder()
                            .setNodeId(bytes(other.id))
                            .addAllEndpoints(other.identity().getEndpointsList())));
        }

        void close() {
            up.onCompleted();
        }

        LayerDown next(LayerDown.MessageCase wanted) throws InterruptedException {
            while (true) {
                LayerDown message = heard.poll(15, TimeUnit.SECONDS);
                if (message == null) {
                    throw new AssertionError("no " + wanted + " within 15 s");
                }
                if (message.getMessageCase() == wanted) {
                    return message;
                }
            }
        }

        @Override
        public void onNext(LayerDown value) {
            heard.add(value);
        }

        @Override
        public synchronized void onError(Throwable error) {
            errors.add(error);
        }

        @Override
        public void onCompleted() {}
    }

    Line attach(Layer layer) {
        Line line = new Line();
        line.up = stub().attach(line);
        line.send(LayerUp.newBuilder().setHello(AttachHello.newBuilder().setLayer(layer.id())));
        return line;
    }

    static ByteString bytes(NodeId node) {
        return ByteString.copyFrom(node.toArray());
    }

    static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not within 20 s: " + what);
            }
            java.util.concurrent.locks.LockSupport.parkNanos(2_000_000);
        }
    }

    @Override
    public void close() {
        context.close();
    }
}
