package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.discovery.RecordsResponse;
import org.nonos.mesh.local.routing.CircuitsResponse;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransfersResponse;
import org.nonos.mesh.local.trust.ScoresResponse;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustVerdict;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.json.JsonMapper;

/** The layers have as many entries as their settings allow, and answer over TCP, which limits the size of a message. */
@Tag("slow")
class FullTablesTest {

    private static final int RECORDS = 65_536;
    private static final int SCORES = 512 * 256 + 4_096;
    private static final int CIRCUITS = 65_536;
    private static final int TRANSFERS = 64 + 4_096 + 4_096;
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    static Path temp;

    private static TestGateway gateway;
    private static volatile boolean inOneMessage;

    private static ByteString id(int number) {
        return ByteString.copyFrom(ByteBuffer.allocate(32).putInt(number + 1).array());
    }

    private static List<ByteString> ids(int count) {
        return IntStream.range(0, count).mapToObj(FullTablesTest::id).toList();
    }

    private static <T extends Message> void send(StreamObserver<T> call, T whole) {
        assertThat(whole.getSerializedSize()).isGreaterThan(LocalTransport.MAX_MESSAGE_BYTES);
        StreamObserver<T> answer = inOneMessage ? call : ListParts.sender(call);
        answer.onNext(whole);
        answer.onCompleted();
    }

    private static final class Discovery extends DiscoveryGrpc.DiscoveryImplBase {
        private final RecordsResponse table = table();

        private static RecordsResponse table() {
            RecordsResponse.Builder all = RecordsResponse.newBuilder();
            ids(RECORDS)
                    .forEach(id -> all.addRecordsBuilder()
                            .setNodeId(id)
                            .setAnchor(id)
                            .setEvidenceRoot(id)
                            .addEndpoints("127.0.0.1:1"));
            return all.build();
        }

        @Override
        public void records(RecordsRequest request, StreamObserver<RecordsResponse> call) {
            send(call, table);
        }
    }

    private static final class Trust extends TrustGrpc.TrustImplBase {
        private final ScoresResponse table = table();

        private static ScoresResponse table() {
            ScoresResponse.Builder all = ScoresResponse.newBuilder();
            ids(SCORES)
                    .forEach(id -> all.addScoresBuilder()
                            .setNodeId(id)
                            .setVerdict(TrustVerdict.TRUSTED)
                            .setScore(0.5)
                            .setTier(1));
            return all.build();
        }

        @Override
        public void scores(Empty request, StreamObserver<ScoresResponse> call) {
            send(call, table);
        }
    }

    private static final class Routing extends RoutingGrpc.RoutingImplBase {
        private final CircuitsResponse table = table();

        private static CircuitsResponse table() {
            CircuitsResponse.Builder all = CircuitsResponse.newBuilder();
            List<ByteString> path = ids(3);
            IntStream.range(0, CIRCUITS)
                    .forEach(handle -> all.addCircuitsBuilder()
                            .setHandle(handle)
                            .setState("ready")
                            .addAllPath(path));
            return all.build();
        }

        @Override
        public void circuits(Empty request, StreamObserver<CircuitsResponse> call) {
            send(call, table);
        }
    }

    private static final class State extends StateGrpc.StateImplBase {
        private final TransfersResponse table = table();

        private static TransfersResponse table() {
            TransfersResponse.Builder all = TransfersResponse.newBuilder();
            List<ByteString> holders = ids(32);
            IntStream.range(0, TRANSFERS)
                    .forEach(i -> all.addTransfersBuilder()
                            .setTransferId("t" + i)
                            .setCapsuleId(id(i))
                            .addAllHolders(holders));
            return all.build();
        }

        @Override
        public void transfers(Empty request, StreamObserver<TransfersResponse> call) {
            send(call, table);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Map<String, Object> settings = new HashMap<>(Map.of("mesh.local.mode", "network", "mesh.local.port", port));
        for (Layer layer : Layer.values()) {
            settings.put("mesh.local.targets." + layer.id(), "127.0.0.1:" + port);
        }
        gateway = new TestGateway(
                temp,
                settings,
                new LocalService(Layer.DISCOVERY, new Discovery()),
                new LocalService(Layer.TRUST, new Trust()),
                new LocalService(Layer.ROUTING, new Routing()),
                new LocalService(Layer.STATE, new State()));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static int total(String list) throws Exception {
        HttpResponse<String> answer = gateway.call("GET", list, "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return JSON.readTree(answer.body()).path("total").asInt();
    }

    private static List<String> findings() {
        return gateway.blocking().status(Empty.getDefaultInstance()).getFindingsList().stream()
                .map(finding -> finding.getCode() + " " + finding.getSentence())
                .toList();
    }

    @Test
    void everyEntryIsCounted() throws Exception {
        assertThat(total("peers")).isEqualTo(RECORDS);
        assertThat(total("trust")).isEqualTo(SCORES);
        assertThat(total("circuits")).isEqualTo(CIRCUITS);
        assertThat(total("transfers")).isEqualTo(TRANSFERS);
    }

    @Test
    void aListThatCannotBeReadIsAnErrorAndAFindingUntilItCanBeReadAgain() throws Exception {
        inOneMessage = true;
        try {
            assertThat(gateway.call("GET", "peers", "").statusCode()).isEqualTo(502);
            assertThat(findings()).anyMatch(it -> it.matches("GATEWAY-CALL-FAILED .*Records of the discovery layer.*"));
        } finally {
            inOneMessage = false;
        }

        assertThat(total("peers")).isEqualTo(RECORDS);
        assertThat(findings()).noneMatch(it -> it.contains("Records of the discovery layer"));
    }
}
