package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.MadeReceipt;
import org.nonos.mesh.local.state.MakeReceiptRequest;
import org.nonos.mesh.local.state.RunningResponse;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.local.trust.ScoresResponse;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What callers are told of a layer that is slow, one that refuses, and one that is gone. */
@Tag("slow")
class LayerTroubleTest {

    private static final String ID = "ab".repeat(32);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path temp;

    private static TestGateway gateway;
    private static String token;

    /** Ends calls as their deadline does; LayerCallsTest has the times. */
    private static final class Silent extends TrustGrpc.TrustImplBase {
        @Override
        public void scores(Empty request, StreamObserver<ScoresResponse> response) {
            response.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
        }

        @Override
        public void status(Empty request, StreamObserver<LayerStatus> response) {
            response.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
        }
    }

    private static final class Overworked extends StateGrpc.StateImplBase {
        @Override
        public void capsule(CapsuleRequest request, StreamObserver<CapsuleView> response) {
            response.onError(Status.NOT_FOUND
                    .withDescription("No manifest of this capsule is known here.")
                    .asRuntimeException());
        }

        @Override
        public void fetch(FetchRequest request, StreamObserver<TransferView> response) {
            response.onError(Status.NOT_FOUND
                    .withDescription("No manifest of this capsule is known here.")
                    .asRuntimeException());
        }

        @Override
        public void running(Empty request, StreamObserver<RunningResponse> response) {
            response.onNext(RunningResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void removeRunning(CapsuleRequest request, StreamObserver<Empty> response) {
            response.onError(Status.NOT_FOUND
                    .withDescription("This capsule is not reported as running.")
                    .asRuntimeException());
        }

        @Override
        public void makeReceipt(MakeReceiptRequest request, StreamObserver<MadeReceipt> response) {
            response.onError(Status.UNAVAILABLE
                    .withDescription("The state layer did not get to an answer in time.")
                    .asRuntimeException());
        }
    }

    @BeforeAll
    static void start() throws Exception {
        gateway = new TestGateway(
                temp,
                Map.of(),
                new LocalService(Layer.STATE, new Overworked()),
                new LocalService(Layer.TRUST, new Silent()));
        token = Files.readString(temp.resolve("gateway/admin-token")).strip();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> send(String method, String path, String body) throws Exception {
        return gateway.call(method, path, body);
    }

    private static String detail(HttpResponse<String> answer, int status, String code) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        JsonNode problem = JSON.readTree(answer.body());
        assertThat(problem.path("code").asString("")).isEqualTo(code);
        return problem.path("detail").asString("");
    }

    @Test
    void aLayerThatDoesNotAnswerInTimeIsBusy() throws Exception {
        HttpResponse<String> answer = send("GET", "trust", "");
        assertThat(detail(answer, 503, "layer-busy")).isEqualTo("The trust layer is busy; try again.");
        assertThat(answer.headers().firstValueAsLong("Retry-After")).hasValue(1);
    }

    @Test
    void aLayerThatSaysWhyItCannotIsQuoted() throws Exception {
        HttpResponse<String> answer =
                send("POST", "receipts", "{\"capsuleId\": \"" + ID + "\", \"kind\": \"published\"}");
        assertThat(detail(answer, 503, "layer-busy")).isEqualTo("The state layer did not get to an answer in time.");
        assertThat(answer.headers().firstValue("Retry-After")).isPresent();
    }

    @Test
    void onlyALayerThatCannotBeReachedIsAway() throws Exception {
        HttpResponse<String> answer = send("GET", "circuits", "");
        assertThat(detail(answer, 503, "layer-unavailable"))
                .isEqualTo(
                        "The routing layer does not answer; it is starting or has stopped. Try again, and check its log if this continues.");
    }

    @Test
    void theStatusTellsABusyLayerFromOneThatIsGone() throws Exception {
        JsonNode layers = JSON.readTree(send("GET", "status", "").body()).path("layers");
        Map<String, String> told = new HashMap<>();
        layers.forEach(layer -> told.put(
                layer.path("name").asString(""),
                layer.path("state").asString("") + " "
                        + layer.path("findings").path(0).path("code").asString("")));
        assertThat(told)
                .containsEntry("trust", "up GATEWAY-LAYER-BUSY")
                .containsEntry("routing", "down GATEWAY-LAYER-DOWN");
    }

    @Test
    void aCapsuleThatDoesNotRunHasOneCode() throws Exception {
        String unknown = detail(send("GET", "runtime/capsules/" + ID, ""), 404, "not-running");
        assertThat(detail(send("DELETE", "runtime/capsules/" + ID, ""), 404, "not-running"))
                .isEqualTo(unknown);
    }

    @Test
    void aCapsuleThatIsNotKnownHasOneCode() throws Exception {
        String known = detail(send("GET", "capsules/" + ID, ""), 404, "no-such-capsule");
        assertThat(detail(send("GET", "capsules/" + ID + "/content", ""), 404, "no-such-capsule"))
                .isEqualTo(known);
        assertThat(detail(send("POST", "capsules/" + ID + "/fetch", ""), 404, "no-such-capsule"))
                .isEqualTo(known);
    }
}
