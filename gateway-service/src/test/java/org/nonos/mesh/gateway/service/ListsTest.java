package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.CapsulesResponse;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.local.state.ReceiptView;
import org.nonos.mesh.local.state.ReceiptsResponse;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.local.state.RunningResponse;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.local.state.TransfersResponse;
import org.nonos.mesh.local.trust.ScoresResponse;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustScore;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Every list of the admin API, page by page. */
class ListsTest {

    private static final int ITEMS = 5;
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path temp;

    private static TestGateway gateway;
    private static String token;

    private static ByteString id(int number) {
        byte[] id = new byte[32];
        id[0] = (byte) number;
        return ByteString.copyFrom(id);
    }

    /** Pages as the state layer does: a full page of receipts names its last item as the cursor, whatever comes after it. */
    private static final class FiveOfEach extends StateGrpc.StateImplBase {

        private final TreeMap<String, ByteString> ids = new TreeMap<>();

        FiveOfEach() {
            IntStream.range(0, ITEMS).mapToObj(ListsTest::id).forEach(id -> ids.put(hex(id), id));
        }

        private static String hex(ByteString id) {
            return java.util.HexFormat.of().formatHex(id.toByteArray());
        }

        private List<ByteString> page(PageRequest request) {
            return ids.tailMap(request.getCursor(), false).values().stream()
                    .limit(request.getLimit())
                    .toList();
        }

        private static String next(PageRequest request, List<ByteString> page) {
            return page.size() < request.getLimit() ? "" : hex(page.getLast());
        }

        @Override
        public void capsules(CapsulesRequest request, StreamObserver<CapsulesResponse> response) {
            List<ByteString> page = page(PageRequest.newBuilder()
                    .setLimit(request.getLimit())
                    .setCursor(request.getCursor())
                    .build());
            boolean isLast = ids.higherKey(hex(page.getLast())) == null;
            CapsulesResponse.Builder answer = CapsulesResponse.newBuilder().setTotal(ITEMS);
            page.forEach(id -> answer.addCapsules(CapsuleView.newBuilder().setCapsuleId(id)));
            response.onNext(
                    answer.setNextCursor(isLast ? "" : hex(page.getLast())).build());
            response.onCompleted();
        }

        @Override
        public void receipts(PageRequest request, StreamObserver<ReceiptsResponse> response) {
            List<ByteString> page = page(request);
            ReceiptsResponse.Builder answer = ReceiptsResponse.newBuilder().setTotal(ITEMS);
            page.forEach(id -> answer.addReceipts(ReceiptView.newBuilder().setReceiptId(id)));
            response.onNext(answer.setNextCursor(next(request, page)).build());
            response.onCompleted();
        }

        @Override
        public void transfers(Empty request, StreamObserver<TransfersResponse> response) {
            TransfersResponse.Builder answer = TransfersResponse.newBuilder();
            IntStream.range(0, ITEMS)
                    .forEach(i -> answer.addTransfers(TransferView.newBuilder()
                            .setTransferId("7c64bdbd0849170" + i)
                            .setStartedAtMillis(1_800_000_000_000L + i)));
            response.onNext(answer.build());
            response.onCompleted();
        }

        @Override
        public void running(Empty request, StreamObserver<RunningResponse> response) {
            RunningResponse.Builder answer = RunningResponse.newBuilder();
            ids.values()
                    .forEach(
                            id -> answer.addCapsules(RunningCapsule.newBuilder().setCapsuleId(id)));
            response.onNext(answer.build());
            response.onCompleted();
        }
    }

    private static final class FiveScores extends TrustGrpc.TrustImplBase {
        @Override
        public void scores(Empty request, StreamObserver<ScoresResponse> response) {
            ScoresResponse.Builder answer = ScoresResponse.newBuilder();
            IntStream.range(0, ITEMS)
                    .forEach(i -> answer.addScores(TrustScore.newBuilder().setNodeId(id(i))));
            response.onNext(answer.build());
            response.onCompleted();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        gateway = new TestGateway(
                temp,
                Map.of(),
                new LocalService(Layer.STATE, new FiveOfEach()),
                new LocalService(Layer.TRUST, new FiveScores()));
        token = Files.readString(temp.resolve("gateway/admin-token")).strip();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return gateway.call("GET", path, "");
    }

    @ParameterizedTest
    @CsvSource({
        "capsules, capsuleId",
        "receipts, receiptId",
        "transfers, transferId",
        "runtime/capsules, capsuleId",
        "trust, onionAddress"
    })
    void onlyThePageAfterWhichMoreComesHasACursor(String list, String id) throws Exception {
        for (int limit : new int[] {1, 2, ITEMS, 200}) {
            List<String> seen = new ArrayList<>();
            int pages = 0;
            Optional<String> cursor = Optional.of("");
            while (cursor.isPresent()) {
                String path = list + "?limit=" + limit + "&cursor=" + cursor.get();
                HttpResponse<String> answer = get(path);
                assertThat(answer.statusCode()).as(path + " " + answer.body()).isEqualTo(200);
                JsonNode page = JSON.readTree(answer.body());
                assertThat(page.path("total").asInt(0)).isEqualTo(ITEMS);
                page.path("items").forEach(item -> seen.add(item.path(id).asString("")));
                cursor = page.path("nextCursor").asStringOpt();
                pages++;
            }
            assertThat(seen).hasSize(ITEMS).doesNotHaveDuplicates();
            assertThat(pages).as("pages of " + limit).isEqualTo((ITEMS + limit - 1) / limit);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"capsules", "receipts", "transfers", "runtime/capsules", "trust", "peers"})
    void aCursorThatNoPageGaveIsRefused(String list) throws Exception {
        for (String cursor : List.of("foo", "00", "x".repeat(600))) {
            HttpResponse<String> answer = get(list + "?cursor=" + cursor);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
            JsonNode problem = JSON.readTree(answer.body());
            assertThat(problem.path("code").asString("")).isEqualTo("bad-cursor");
            assertThat(problem.path("detail").asString("")).contains("cursor", "nextCursor");
        }
    }
}
