package org.nonos.mesh.state.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.local.Calls;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.kit.store.FileDamage;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.CarriedRecords;
import org.nonos.mesh.local.state.ContentPart;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.DeniedResponse;
import org.nonos.mesh.local.state.DenyRequest;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.ImportPart;
import org.nonos.mesh.local.state.MadeReceipt;
import org.nonos.mesh.local.state.MakeReceiptRequest;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.local.state.ReceiptBytes;
import org.nonos.mesh.local.state.ReceiptsResponse;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.DenyList;
import org.nonos.mesh.state.service.storage.ContentRecovery;

@Tag("slow")
public class StateServiceTest {

    @TempDir
    Path folder;

    private TwoNodes mesh;
    private TwoNodes.Node first;
    private TwoNodes.Node second;

    @BeforeEach
    void start() {
        mesh = new TwoNodes(folder);
        first = mesh.nodes.get(0);
        second = mesh.nodes.get(1);
        await(() -> first.runtime.isUp() && second.runtime.isUp());
        first.linkToOther();
        second.linkToOther();
    }

    @AfterEach
    void stop() {
        mesh.close();
    }

    @Test
    void aCapsuleCrossesWithItsReceiptAndTheRootsAgree() throws Exception {
        byte[] content = new byte[1_500_000];
        new Random(1).nextBytes(content);
        PublishedCapsule published = publish(first, "größe", "1.0", content);
        assertThat(published.getCapsule().getHeld()).isTrue();
        assertThat(published.getReceipt().getKind()).isEqualTo("published");
        ByteString id = published.getCapsule().getCapsuleId();
        await(() ->
                second.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount() == 1);
        TransferView started =
                second.state().fetch(FetchRequest.newBuilder().setCapsuleId(id).build());
        assertThat(started.getState()).isEqualTo("running");
        await(() -> !transfer(second).getState().equals("running"));
        assertThat(transfer(second).getFailure()).isEmpty();
        assertThat(transfer(second).getVerifiedChunks()).isEqualTo(23);
        assertThat(transfer(second).getLegsWanted()).isEqualTo(3);
        assertThat(transfer(second).getLegsList()).hasSize(3).allMatch(leg -> leg.getPathCount() == 1);
        assertThat(transfer(second).getReadableBytes()).isEqualTo(content.length);
        assertThat(content(second, id)).isEqualTo(content);
        await(() -> first.state()
                .roots(Empty.getDefaultInstance())
                .getRoot()
                .equals(second.state().roots(Empty.getDefaultInstance()).getRoot()));
        await(() -> second.state().roots(Empty.getDefaultInstance()).getPeersList().stream()
                .anyMatch(peer -> peer.getAgrees()));
        await(() -> first.state()
                        .capsule(CapsuleRequest.newBuilder().setCapsuleId(id).build())
                        .getHoldersList()
                        .size()
                == 2);
        await(() -> !first.advertised.isEmpty());
        assertThat(first.advertised.getFirst().getProofCommitment().size()).isEqualTo(48);
    }

    @Test
    void aRangeIsExactFromTheDiskAndFromAHolder() throws Exception {
        byte[] content = new byte[3_000_000];
        new Random(2).nextBytes(content);
        ByteString id = publish(first, "ranged", "", content).getCapsule().getCapsuleId();
        await(() ->
                second.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount() == 1);
        int[] bounds = {0, 1, 65_536, 262_143, 262_145, 2_999_999, 3_000_000};

        for (TwoNodes.Node node : mesh.nodes) {
            for (int from = 0; from < bounds.length; from++) {
                for (int to = from + 1; to < bounds.length; to++) {
                    List<ByteString> parts = new ArrayList<>();
                    node.state()
                            .content(ContentRequest.newBuilder()
                                    .setCapsuleId(id)
                                    .setOffset(bounds[from])
                                    .setMaxBytes(bounds[to] - bounds[from])
                                    .setFetch(true)
                                    .build())
                            .forEachRemaining(part -> parts.add(part.getData()));
                    assertThat(ByteString.copyFrom(parts))
                            .isEqualTo(ByteString.copyFrom(content).substring(bounds[from], bounds[to]));
                }
            }
        }
        assertThat(second.state().storage(Empty.getDefaultInstance()).getUsedBytes())
                .isZero();
    }

    @Test
    void aFullDenyListOutlivesARestartAndTakesNoMore() throws Exception {
        ByteString id =
                publish(first, "denied", "", new byte[] {1}).getCapsule().getCapsuleId();
        DenyRequest.Builder full = DenyRequest.newBuilder()
                .setDenied(true)
                .addHashes(ByteString.copyFrom(
                        Manifest.denyHash(Bytes32.of(id.toByteArray())).toArray()));
        for (int i = 1; i < DenyList.MAX_ENTRIES; i++) {
            full.addHashes(ByteString.copyFrom(ByteBuffer.allocate(32).putInt(i).array()));
        }
        first.state().deny(full.build());
        assertThat(contentOfFirst(id)).doesNotExist();
        first.stop();
        first.start();
        await(() -> first.runtime.isUp());

        first.state().deny(full.build());
        assertThatThrownBy(() -> first.state().deny(full.addHashes(id).build())).hasMessageContaining("at most 100000");
        DeniedResponse listed = first.state().denied(Empty.getDefaultInstance());
        assertThat(listed.getHashesCount()).isEqualTo(DenyList.MAX_ENTRIES);
        assertThat(listed.getSerializedSize()).isLessThan(LocalTransport.MAX_MESSAGE_BYTES);
        assertThatThrownBy(() -> content(first, id)).hasMessageStartingWith("PERMISSION_DENIED");
    }

    @Test
    void aCapsuleFromOutsideTheMeshIsHeldOnlyIfItIsWhatItsPublisherSigned() throws Exception {
        byte[] content = new byte[300_000];
        new Random(5).nextBytes(content);
        second.stop();
        ByteString id = publish(first, "carried", "1", content).getCapsule().getCapsuleId();
        CapsuleRequest about = CapsuleRequest.newBuilder().setCapsuleId(id).build();
        CarriedRecords records = first.state().capsuleRecords(about);
        assertThat(records.getReceiptsCount()).isEqualTo(1);
        first.stop();
        second.start();
        await(() -> second.runtime.isUp());

        byte[] altered = content.clone();
        altered[299_999] ^= 1;
        for (byte[] wrong : List.of(altered, Arrays.copyOf(content, content.length + 1), new byte[0])) {
            assertThatThrownBy(() -> bring(records, wrong)).hasMessageContaining("not what its publisher has signed");
        }
        CarriedRecords unsigned = records.toBuilder()
                .setSignedManifest(records.getSignedManifest().substring(1))
                .build();
        assertThatThrownBy(() -> bring(unsigned, content)).hasMessageContaining("manifest is not usable");
        assertThatThrownBy(() -> second.state().capsule(about))
                .hasMessageContaining("No manifest of this capsule is known");

        assertThat(bring(records, content).getHeld()).isTrue();
        second.stop();
        second.start();
        await(() -> second.runtime.isUp());
        assertThat(content(second, id)).isEqualTo(content);
        await(() -> second.state().capsule(about).getHoldersList().contains(second.id()));
        first.start();
        await(() -> first.runtime.isUp());
    }

    private CapsuleView bring(CarriedRecords records, byte[] content) {
        ImportPart part = ImportPart.newBuilder()
                .setRecords(records)
                .setData(ByteString.copyFrom(content))
                .build();
        return Calls.one(
                        (ImportPart only, StreamObserver<CapsuleView> answer) -> {
                            StreamObserver<ImportPart> parts = StateGrpc.newStub(
                                            second.state().getChannel())
                                    .importCapsule(answer);
                            parts.onNext(only);
                            parts.onCompleted();
                        },
                        part)
                .block();
    }

    @Test
    void whatWasAcknowledgedIsThereAfterARestart() throws Exception {
        byte[] content = {1, 2, 3, 4, 5};
        ByteString id = publish(first, "kept", "", content).getCapsule().getCapsuleId();
        ByteString root = first.state().roots(Empty.getDefaultInstance()).getRoot();
        first.stop();
        first.start();
        await(() -> first.runtime.isUp());
        assertThat(first.state().roots(Empty.getDefaultInstance()).getRoot()).isEqualTo(root);
        assertThat(content(first, id)).isEqualTo(content);
        assertThat(first.state().receipts(PageRequest.getDefaultInstance()).getReceiptsCount())
                .isEqualTo(1);
    }

    @Test
    void contentOutlivesTheRecordsByWhatPeersKnowAndByWhatLiesBesideIt() throws Exception {
        byte[] content = new byte[700_000];
        new Random(3).nextBytes(content);
        ByteString id = publish(first, "outlives", "", content).getCapsule().getCapsuleId();
        await(() ->
                second.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount() == 1);
        first.stop();
        delete("state.db");
        delete(ContentRecovery.MANIFEST);
        first.start();
        await(() -> tellsOfLostRecords());
        assertThat(first.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount())
                .isZero();

        first.linkToOther();
        second.linkToOther();
        await(() -> first.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount() == 1
                && capsule(first, id).getHeld());
        assertThat(content(first, id)).isEqualTo(content);
        await(() -> !tellsOfLostRecords());

        Path kept = contentOfFirst(id);
        await(() -> Files.exists(kept.resolveSibling(kept.getFileName() + ContentRecovery.MANIFEST)));
        first.stop();
        delete("state.db");
        first.start();
        await(() -> first.runtime.isUp()
                && first.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount() == 1
                && capsule(first, id).getHeld());
        assertThat(content(first, id)).isEqualTo(content);
    }

    @Test
    void aRunningNodeRepairsItsRecordsAndCountsOnlyWhatItHas() throws Exception {
        publish(second, "spoilt from afar", "", new byte[] {1});
        publish(second, "intact", "", new byte[] {2});
        await(() -> manifestsOf(first) == 2);
        second.stop();

        damageRecordsOfFirst("spoilt from afar");
        // The core may have the manifest in its cache, so another reader makes sure that the row is read.
        first.runtime.storage().records().scan(CatalogueTables.MANIFESTS, (_, _) -> {});

        awaitDespiteRepair(() -> listedBy(first) == 1 && manifestsOf(first) == 1);
        await(() -> first.state().status(Empty.getDefaultInstance()).getFindingsList().stream()
                .anyMatch(finding -> finding.getCode().equals("STATE-STORE-MENDED")
                        && finding.getSentence().contains("known_manifests")));
        second.start();
        await(() -> second.runtime.isUp());
        first.linkToOther();
        second.linkToOther();
        await(() -> listedBy(first) == 2 && manifestsOf(first) == 2);
    }

    @Test
    void aHeldCapsuleGetsItsDamagedManifestBackWithoutAPeer() throws Exception {
        second.stop();
        byte[] content = {1, 2, 3};
        ByteString id =
                publish(first, "spoilt at home", "", content).getCapsule().getCapsuleId();
        Path manifest = Path.of(contentOfFirst(id) + ContentRecovery.MANIFEST);
        await(() -> Files.exists(manifest));

        first.stop();
        FileDamage.flipBitIn(folder.resolve("node0/state/state.db"), Files.readAllBytes(manifest), 0);
        first.start();

        awaitDespiteRepair(() -> listedBy(first) == 1 && capsule(first, id).getHeld());
        assertThat(content(first, id)).isEqualTo(content);
        second.start();
        await(() -> second.runtime.isUp());
    }

    @Test
    void theDenyListOutlivesAFileOfWhichNothingIsLeft() throws Exception {
        first.state()
                .deny(DenyRequest.newBuilder()
                        .setDenied(true)
                        .addHashes(first.id())
                        .build());
        first.stop();
        Files.write(folder.resolve("node0/state/state.db"), new byte[FileDamage.PAGE_BYTES]);
        first.start();
        await(() -> first.runtime.isUp());

        assertThat(first.state().denied(Empty.getDefaultInstance()).getHashesList())
                .containsExactly(first.id());
    }

    /** Changes a manifest through a second connection, because the node's own one would not read a cached page again. */
    private void damageRecordsOfFirst(String capsuleName) throws SQLException {
        Path file = folder.resolve("node0/state/state.db");
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file + "?busy_timeout=60000");
                Statement sql = other.createStatement()) {
            sql.executeUpdate("UPDATE r_known_manifests SET v = unhex(replace(hex(v), hex('" + capsuleName
                    + "'), hex(upper('" + capsuleName + "'))))");
        }
    }

    private static void awaitDespiteRepair(BooleanSupplier condition) {
        await(() -> {
            try {
                return condition.getAsBoolean();
            } catch (StatusRuntimeException repairing) {
                return false;
            }
        });
    }

    private static int listedBy(TwoNodes.Node node) {
        return node.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesCount();
    }

    private static long manifestsOf(TwoNodes.Node node) {
        return node.state().roots(Empty.getDefaultInstance()).getManifests();
    }

    private boolean tellsOfLostRecords() {
        return first.runtime.isUp()
                && first.state().status(Empty.getDefaultInstance()).getFindingsList().stream()
                        .anyMatch(finding -> finding.getCode().equals("STATE-RECORDS-LOST"));
    }

    private Path contentOfFirst(ByteString capsuleId) {
        String name = Bytes32.of(capsuleId.toByteArray()).hex();
        return folder.resolve("node0/state/content")
                .resolve(name.substring(0, 2))
                .resolve(name);
    }

    private void delete(String part) throws IOException {
        try (var files = Files.walk(folder.resolve("node0/state"))) {
            for (Path file : files.toList()) {
                if (String.valueOf(file.getFileName()).contains(part)) {
                    Files.delete(file);
                }
            }
        }
    }

    @Test
    void aReceiptIsMadeAtTheOperatorsWishAndOutlivesARestart() throws Exception {
        ByteString id =
                publish(first, "attested", "", new byte[] {1}).getCapsule().getCapsuleId();
        // No trust layer runs here.
        first.runtime.ringsChanged();
        MadeReceipt made = first.state()
                .makeReceipt(MakeReceiptRequest.newBuilder()
                        .setCapsuleId(id)
                        .setKind("executed")
                        .build());
        assertThat(made.getReceipt().getKind()).isEqualTo("executed");
        assertThat(made.getReceipt().getProvesList()).isNotEmpty();
        assertThat(made.getReceipt().getDoesNotProveList()).anyMatch(sentence -> sentence.contains("code ran"));
        assertThat(made.getProvingMicros()).isPositive();
        await(() -> second.state().receipts(PageRequest.getDefaultInstance()).getReceiptsCount() == 2);
        first.stop();
        first.start();
        await(() -> first.runtime.isUp());
        assertThat(first.state().receipts(PageRequest.getDefaultInstance()).getReceiptsCount())
                .isEqualTo(2);
    }

    @Test
    void theReceiptsAboutOneCapsuleAreListedPageByPage() throws Exception {
        ByteString id = publish(first, "one", "", new byte[] {1}).getCapsule().getCapsuleId();
        publish(first, "other", "", new byte[] {2});
        first.runtime.ringsChanged();
        first.state()
                .makeReceipt(MakeReceiptRequest.newBuilder()
                        .setCapsuleId(id)
                        .setKind("executed")
                        .build());
        PageRequest.Builder page = PageRequest.newBuilder().setCapsuleId(id).setLimit(1);

        ReceiptsResponse one = first.state().receipts(page.build());
        ReceiptsResponse rest = first.state()
                .receipts(page.setLimit(9).setCursor(one.getNextCursor()).build());

        assertThat(Stream.concat(one.getReceiptsList().stream(), rest.getReceiptsList().stream()))
                .allMatch(receipt -> receipt.getCapsuleId().equals(id))
                .extracting(receipt -> receipt.getKind())
                .containsExactlyInAnyOrder("published", "executed");
        assertThat(one.getReceiptsCount()).isEqualTo(1);
    }

    @Test
    void receiptsFromElsewhereAreVerifiedBeforeTheyAreTaken() throws Exception {
        ByteString id =
                publish(first, "attested", "", new byte[] {1}).getCapsule().getCapsuleId();
        ByteString encoded = first.state()
                .receipts(PageRequest.getDefaultInstance())
                .getReceipts(0)
                .getEncoded();
        ReceiptBytes good = ReceiptBytes.newBuilder().setEncoded(encoded).build();
        byte[] bytes = encoded.toByteArray();
        bytes[bytes.length - 1] ^= 1;
        ReceiptBytes forged =
                ReceiptBytes.newBuilder().setEncoded(ByteString.copyFrom(bytes)).build();

        assertThat(second.state().verifyReceipt(good).getValid()).isTrue();
        assertThat(second.state().verifyReceipt(good).getReceipt().getCapsuleId())
                .isEqualTo(id);
        assertThat(second.state().verifyReceipt(forged).getValid()).isFalse();
        assertThat(second.state().verifyReceipt(forged).getReason()).isEqualTo("binding-false");
        assertThatThrownBy(() -> second.state().importReceipt(forged))
                .hasMessageContaining("FAILED_PRECONDITION: The receipt is refused: binding-false.");
        assertThat(second.state().importReceipt(good).getCapsuleId()).isEqualTo(id);
        assertThat(second.state().importReceipt(good).getCapsuleId())
                .as("again is no fault")
                .isEqualTo(id);
    }

    @Test
    void receiptsThatCannotBeMadeOrReadGetOneSentence() {
        MakeReceiptRequest unknownCapsule = MakeReceiptRequest.newBuilder()
                .setCapsuleId(ByteString.copyFrom(new byte[32]))
                .setKind("executed")
                .build();
        assertThatThrownBy(() -> first.state().makeReceipt(unknownCapsule)).hasMessageContaining("NOT_FOUND");
        assertThatThrownBy(() -> first.state()
                        .makeReceipt(
                                unknownCapsule.toBuilder().setKind("imagined").build()))
                .hasMessageContaining("executed, host-run, published, relayed or seeded");
        assertThatThrownBy(() -> first.state().verifyReceipt(ReceiptBytes.getDefaultInstance()))
                .hasMessageContaining("A receipt must have 1 to");
        assertThatThrownBy(() -> first.state()
                        .importReceipt(ReceiptBytes.newBuilder()
                                .setEncoded(ByteString.copyFrom(new byte[9_000]))
                                .build()))
                .hasMessageContaining("this one has 9000");
        assertThat(first.state()
                        .verifyReceipt(ReceiptBytes.newBuilder()
                                .setEncoded(ByteString.copyFrom(new byte[] {1, 2, 3}))
                                .build())
                        .getReason())
                .isEqualTo("unknown-version");
    }

    @Test
    void theNextVersionIsMadeOfThePreviousOneAndWhatChanged() throws Exception {
        byte[] next = new byte[3_000_000];
        new Random(3).nextBytes(next);
        int at = 5 * 65_536 - 100;
        byte[] previous = new byte[next.length - 100_000];
        System.arraycopy(next, 0, previous, 0, at);
        System.arraycopy(next, at + 100_000, previous, at, previous.length - at);

        assertThat(fetchedVersion("1", previous).getReusedBytes()).isZero();
        TransferView update = fetchedVersion("2", next);

        assertThat(update.getReusedBytes()).isEqualTo(next.length - 3 * 65_536);
        assertThat(update.getVerifiedChunks()).isEqualTo(3);
        assertThat(content(second, update.getCapsuleId())).isEqualTo(next);
    }

    private TransferView fetchedVersion(String version, byte[] content) throws Exception {
        ByteString id = publish(first, "tool", version, content).getCapsule().getCapsuleId();
        await(() -> second.state().capsules(CapsulesRequest.getDefaultInstance()).getCapsulesList().stream()
                .anyMatch(known -> known.getCapsuleId().equals(id)));
        second.state().fetch(FetchRequest.newBuilder().setCapsuleId(id).build());
        await(() -> capsule(second, id).getHeld());
        return transfer(second);
    }

    @Test
    void aDamagedChunkIsNotServedAndTheFetchTellsSo() throws Exception {
        byte[] content = new byte[200_000];
        new Random(2).nextBytes(content);
        ByteString id = publish(first, "damaged", "", content).getCapsule().getCapsuleId();
        Path file = contentOfFirst(id);
        byte[] bytes = Files.readAllBytes(file);
        bytes[10] ^= 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> content(first, id)).hasMessageContaining("damaged");
        await(() -> first.state().status(Empty.getDefaultInstance()).getFindingsList().stream()
                .anyMatch(finding -> finding.getCode().equals("STATE-CHUNK-DAMAGED")));
        assertThat(capsule(first, id).getHeld()).isFalse();
    }

    @Test
    void aPeerCannotConfirmARunningCapsuleFromTheRoot() {
        ByteString id = ByteString.copyFrom(new byte[32]);
        RunningCapsule report = RunningCapsule.newBuilder()
                .setCapsuleId(id)
                .setDigest(id)
                .setSinceMillis(5)
                .build();
        first.state().reportRunning(report);
        second.state().reportRunning(report);
        ByteString root = first.state().roots(Empty.getDefaultInstance()).getRunningRoot();

        assertThat(second.state().roots(Empty.getDefaultInstance()).getRunningRoot())
                .isNotEqualTo(root);
        first.stop();
        first.start();
        await(() -> first.runtime.isUp());
        assertThat(first.state().roots(Empty.getDefaultInstance()).getRunningRoot())
                .isEqualTo(root);
        first.state().removeRunning(CapsuleRequest.newBuilder().setCapsuleId(id).build());
        second.state()
                .removeRunning(CapsuleRequest.newBuilder().setCapsuleId(id).build());
    }

    @Test
    void runningCapsulesAreKeptAndChangeTheRoot() {
        ByteString before = first.state().roots(Empty.getDefaultInstance()).getRunningRoot();
        ByteString id = ByteString.copyFrom(new byte[32]);
        first.state()
                .reportRunning(RunningCapsule.newBuilder()
                        .setCapsuleId(id)
                        .setDigest(id)
                        .setSinceMillis(5)
                        .build());
        first.stop();
        first.start();
        await(() -> first.runtime.isUp());
        assertThat(ListParts.join(first.state().running(Empty.getDefaultInstance()))
                        .getCapsulesCount())
                .isEqualTo(1);
        assertThat(first.state().roots(Empty.getDefaultInstance()).getRunningRoot())
                .isNotEqualTo(before);
        first.state().removeRunning(CapsuleRequest.newBuilder().setCapsuleId(id).build());
        assertThat(first.state().roots(Empty.getDefaultInstance()).getRunningRoot())
                .isEqualTo(before);
    }

    @Test
    void badCallsGetOneSentence() {
        assertThatThrownBy(() -> publish(first, "", "1", new byte[] {1})).hasMessageContaining("needs a name");
        assertThatThrownBy(() -> publish(first, "a\nb", "1", new byte[] {1})).hasMessageContaining("printable");
        assertThatThrownBy(() -> publish(first, "empty", "1", new byte[0])).hasMessageContaining("at least one byte");
        assertThatThrownBy(() -> first.state()
                        .capsule(CapsuleRequest.newBuilder()
                                .setCapsuleId(ByteString.copyFrom(new byte[3]))
                                .build()))
                .hasMessageContaining("32 bytes");
        assertThatThrownBy(() -> first.state()
                        .capsules(CapsulesRequest.newBuilder().setCursor("zz").build()))
                .hasMessageContaining("cursor");
        assertThatThrownBy(() -> first.state()
                        .fetch(FetchRequest.newBuilder()
                                .setCapsuleId(ByteString.copyFrom(new byte[32]))
                                .build()))
                .hasMessageContaining("NOT_FOUND");
        assertThatThrownBy(() -> first.state()
                        .fetch(FetchRequest.newBuilder()
                                .setCapsuleId(ByteString.copyFrom(new byte[32]))
                                .setLegs(5)
                                .build()))
                .hasMessageContaining("1 to 4 circuits");
    }

    @Test
    void pagesAreBoundedAndGoThroughEverything() throws Exception {
        for (int i = 0; i < 7; i++) {
            publish(first, "capsule " + i, "", new byte[] {(byte) i});
        }
        List<String> names = new java.util.ArrayList<>();
        String cursor = "";
        do {
            var page = first.state()
                    .capsules(CapsulesRequest.newBuilder()
                            .setLimit(3)
                            .setCursor(cursor)
                            .build());
            page.getCapsulesList().forEach(view -> names.add(view.getName()));
            cursor = page.getNextCursor();
        } while (!cursor.isEmpty());
        assertThat(names).hasSize(7).doesNotHaveDuplicates();
    }

    private static CapsuleView capsule(TwoNodes.Node node, ByteString id) {
        return node.state().capsule(CapsuleRequest.newBuilder().setCapsuleId(id).build());
    }

    private static TransferView transfer(TwoNodes.Node node) {
        return ListParts.join(node.state().transfers(Empty.getDefaultInstance()))
                .getTransfers(0);
    }

    static byte[] content(TwoNodes.Node node, ByteString id) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Iterator<ContentPart> parts = node.state()
                .content(ContentRequest.newBuilder().setCapsuleId(id).build());
        while (parts.hasNext()) {
            bytes.writeBytes(parts.next().getData().toByteArray());
        }
        return bytes.toByteArray();
    }

    static PublishedCapsule publish(TwoNodes.Node node, String name, String version, byte[] content) throws Exception {
        CompletableFuture<PublishedCapsule> answer = new CompletableFuture<>();
        StreamObserver<PublishPart> parts = node.stateAsync().publishCapsule(new StreamObserver<>() {
            @Override
            public void onNext(PublishedCapsule value) {
                answer.complete(value);
            }

            @Override
            public void onError(Throwable error) {
                answer.completeExceptionally(error);
            }

            @Override
            public void onCompleted() {}
        });
        parts.onNext(PublishPart.newBuilder()
                .setHeader(PublishHeader.newBuilder().setName(name).setVersion(version))
                .build());
        for (int at = 0; at < content.length; at += 100_000) {
            parts.onNext(PublishPart.newBuilder()
                    .setData(ByteString.copyFrom(content, at, Math.min(100_000, content.length - at)))
                    .build());
        }
        parts.onCompleted();
        return answer.get(20, TimeUnit.SECONDS);
    }

    public static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited 20 s in vain").isLessThan(deadline);
            try {
                Thread.sleep(20);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
