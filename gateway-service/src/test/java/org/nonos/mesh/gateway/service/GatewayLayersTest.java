package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.TestGateway.Line;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.gateway.DeriveSecretRequest;
import org.nonos.mesh.local.gateway.LayerDown;
import org.nonos.mesh.local.gateway.LayerUp;
import org.nonos.mesh.local.gateway.LinksResponse;
import org.nonos.mesh.local.gateway.PenalisePeer;
import org.nonos.mesh.local.gateway.SendFrame;
import org.nonos.mesh.local.gateway.SignRequest;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.layer.Layer;

@Tag("slow")
class GatewayLayersTest {

    @TempDir
    Path temp;

    @Test
    void layersAttachLinkAndExchangeFrames() throws Exception {
        try (TestGateway a = TestGateway.withoutHttp(temp.resolve("a"), Map.of());
                TestGateway b = TestGateway.withoutHttp(temp.resolve("b"), Map.of())) {
            Line discovery = a.attach(Layer.DISCOVERY);
            Line gossipA = a.attach(Layer.GOSSIP);
            Line gossipB = b.attach(Layer.GOSSIP);
            assertThat(discovery
                            .next(LayerDown.MessageCase.WELCOME)
                            .getWelcome()
                            .getIdentity()
                            .getNodeId())
                    .isEqualTo(TestGateway.bytes(a.id));
            discovery.dial(b);
            assertThat(discovery.next(LayerDown.MessageCase.LINK_UP).getLinkUp().getPostQuantum())
                    .isTrue();
            gossipB.next(LayerDown.MessageCase.LINK_UP);
            gossipA.send(LayerUp.newBuilder()
                    .setSend(SendFrame.newBuilder()
                            .addPeers(TestGateway.bytes(b.id))
                            .setMessage(7)
                            .setPayload(ByteString.copyFromUtf8("hello"))));
            var frame = gossipB.next(LayerDown.MessageCase.FRAME).getFrame();
            assertThat(frame.getMessage()).isEqualTo(7);
            assertThat(frame.getPayload().toStringUtf8()).isEqualTo("hello");
            assertThat(frame.getNodeId()).isEqualTo(TestGateway.bytes(a.id));

            // Who attaches late learns of the links that stand.
            Line late = b.attach(Layer.TRUST);
            assertThat(late.next(LayerDown.MessageCase.LINK_UP).getLinkUp().getNodeId())
                    .isEqualTo(TestGateway.bytes(a.id));
            LinksResponse links = ListParts.join(b.blocking().links(Empty.getDefaultInstance()));
            assertThat(links.getLinksCount()).isEqualTo(1);
            assertThat(links.getLinks(0).getLink().getInbound()).isTrue();

            late.send(LayerUp.newBuilder()
                    .setPenalise(PenalisePeer.newBuilder()
                            .setNodeId(TestGateway.bytes(a.id))
                            .setReason("test")
                            .setWeight(1_000)));
            assertThat(gossipA.next(LayerDown.MessageCase.LINK_DOWN)
                            .getLinkDown()
                            .getNodeId())
                    .isEqualTo(TestGateway.bytes(b.id));
            discovery.dial(b);
            assertThat(discovery
                            .next(LayerDown.MessageCase.DIAL_FAILED)
                            .getDialFailed()
                            .getNodeId())
                    .isEqualTo(TestGateway.bytes(b.id));
            var status = b.blocking().status(Empty.getDefaultInstance());
            assertThat(status.getFactsMap()).containsEntry("banned", "1").containsEntry("links", "0");
            assertThat(status.getFindingsList()).anyMatch(f -> f.getCode().equals("GATEWAY-KEY-WITHOUT-PASSPHRASE"));
        }
    }

    @Test
    void aLayerWhosePulseStopsHasFailedUntilItsNextPulseAndKeepsItsLine() throws Exception {
        try (TestGateway gateway = TestGateway.withoutHttp(temp, Map.of())) {
            Line discovery = gateway.attach(Layer.DISCOVERY);
            assertThat(nextFailed(discovery)).isEmpty();
            Line routing = gateway.attach(Layer.ROUTING);

            routing.send(LayerUp.newBuilder().setPulse(Empty.getDefaultInstance()));
            assertThat(nextFailed(discovery)).containsExactly("routing");

            routing.send(LayerUp.newBuilder().setPulse(Empty.getDefaultInstance()));
            assertThat(nextFailed(discovery)).isEmpty();
            assertThat(routing.errors).isEmpty();
        }
    }

    private static List<String> nextFailed(Line discovery) throws Exception {
        return discovery
                .next(LayerDown.MessageCase.FAILED_LAYERS)
                .getFailedLayers()
                .getLayersList();
    }

    @Test
    void anotherAttachmentOfALayerTakesTheLineOver() throws Exception {
        try (TestGateway a = TestGateway.withoutHttp(temp, Map.of())) {
            Line first = a.attach(Layer.STATE);
            first.next(LayerDown.MessageCase.WELCOME);
            Line second = a.attach(Layer.STATE);
            second.next(LayerDown.MessageCase.WELCOME);
            TestGateway.await("the first is cut", () -> !first.errors.isEmpty());
            Line wrong = a.attach(Layer.STATE);
            wrong.send(LayerUp.newBuilder()
                    .setHello(org.nonos.mesh.local.gateway.AttachHello.newBuilder()
                            .setLayer("nothing")));
            TestGateway.await("refused", () -> !wrong.errors.isEmpty());
        }
    }

    @Test
    void signsForKnownDomainsAndNeverForLinkCertificates() {
        try (TestGateway a = TestGateway.withoutHttp(temp, Map.of())) {
            ByteString message = ByteString.copyFromUtf8("message");
            byte[] signature = a.blocking()
                    .sign(SignRequest.newBuilder()
                            .setDomain("beacon")
                            .setMessage(message)
                            .build())
                    .getSignature()
                    .toByteArray();
            assertThat(Signatures.verify(a.id, SignatureDomain.BEACON, message.toByteArray(), signature))
                    .isTrue();
            for (String domain : new String[] {"link-certificate", "unknown", ""}) {
                assertThatExceptionOfType(StatusRuntimeException.class)
                        .isThrownBy(() -> a.blocking()
                                .sign(SignRequest.newBuilder()
                                        .setDomain(domain)
                                        .setMessage(message)
                                        .build()))
                        .satisfies(e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
            }
            ByteString proof = a.blocking()
                    .deriveSecret(DeriveSecretRequest.newBuilder()
                            .setLabel("proof-key")
                            .build())
                    .getSecret();
            ByteString onion = a.blocking()
                    .deriveSecret(DeriveSecretRequest.newBuilder()
                            .setLabel("onion-key/2923")
                            .build())
                    .getSecret();
            assertThat(proof.size()).isEqualTo(64);
            assertThat(proof).isNotEqualTo(onion);
            assertThatExceptionOfType(StatusRuntimeException.class)
                    .isThrownBy(() -> a.blocking()
                            .deriveSecret(DeriveSecretRequest.newBuilder()
                                    .setLabel("identity")
                                    .build()));
        }
    }

    @Test
    void readyOnceEveryLayerHasAttachedAndAnswersAndStillSoWhenOneGoes() throws Exception {
        AtomicReference<String> stateStart = new AtomicReference<>("It has read 7 records.");
        try (TestGateway gateway = new TestGateway(
                        temp.resolve("a"),
                        Map.of("management.endpoint.health.group.readiness.show-details", "always"),
                        answering(Layer.DISCOVERY, DiscoveryGrpc.getStatusMethod(), () -> ""),
                        answering(Layer.TRUST, TrustGrpc.getStatusMethod(), () -> ""),
                        answering(Layer.ROUTING, RoutingGrpc.getStatusMethod(), () -> ""),
                        answering(Layer.GOSSIP, GossipGrpc.getStatusMethod(), () -> ""),
                        answering(Layer.STATE, StateGrpc.getStatusMethod(), stateStart::get));
                HttpClient http = HttpClient.newHttpClient()) {
            for (Layer layer : List.of(Layer.DISCOVERY, Layer.TRUST, Layer.ROUTING, Layer.GOSSIP)) {
                gateway.attach(layer).next(LayerDown.MessageCase.WELCOME);
            }
            Line state = gateway.attach(Layer.STATE);
            state.next(LayerDown.MessageCase.WELCOME);
            assertThat(readiness(http, gateway)).isEqualTo(503);

            new FakeRouting().attach(gateway);
            await().untilAsserted(() -> assertThat(probe(http, gateway).body())
                    .contains("\"missing\":[\"state\"]", "It has read 7 records."));
            assertThat(readiness(http, gateway)).isEqualTo(503);

            stateStart.set("");
            await().untilAsserted(() -> assertThat(readiness(http, gateway)).isEqualTo(200));

            state.close();
            assertThat(readiness(http, gateway)).isEqualTo(200);
        }
    }

    private static LocalService answering(
            Layer layer, MethodDescriptor<Empty, LayerStatus> status, Supplier<String> starting) {
        return new LocalService(
                layer,
                () -> ServerServiceDefinition.builder(status.getServiceName())
                        .addMethod(status, ServerCalls.asyncUnaryCall((_, answer) -> {
                            answer.onNext(LayerStatus.newBuilder()
                                    .setStarting(starting.get())
                                    .build());
                            answer.onCompleted();
                        }))
                        .build());
    }

    private static int readiness(HttpClient http, TestGateway gateway) throws IOException, InterruptedException {
        return probe(http, gateway).statusCode();
    }

    private static HttpResponse<String> probe(HttpClient http, TestGateway gateway)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(gateway.adminUrl() + "/readyz"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
