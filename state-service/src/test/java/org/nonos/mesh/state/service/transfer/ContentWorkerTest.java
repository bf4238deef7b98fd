package org.nonos.mesh.state.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.MissingChunk;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.service.health.StateFindings;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.ShardSource;
import org.nonos.mesh.state.service.storage.StateStorage;

@Timeout(60)
class ContentWorkerTest {

    private static final ShardLayout LAYOUT = new ShardLayout(64L << 20, Coding.FOUR_PLUS_TWO);

    private final BlockingQueue<StateInput> told = new LinkedBlockingQueue<>();
    private final StateMetrics metrics = new StateMetrics(new SimpleMeterRegistry());
    private StateStorage storage;
    private ContentWorker worker;

    @BeforeEach
    void start(@TempDir Path folder) {
        storage = StateStorage.open(folder);
        worker = new ContentWorker(
                storage, new ShardSource(storage), told::add, metrics, new StateFindings(new Findings()), 2);
    }

    @AfterEach
    void stop() throws IOException {
        worker.close();
        storage.close();
    }

    private void store(int generation) {
        store(generation, false);
    }

    private void store(int generation, boolean last) {
        byte[] chunk = {1};
        worker.store(new StateEffect.StoreGeneration(
                "fetch", Bytes32.ZERO, LAYOUT, generation, List.of(chunk), List.of(Hashes.sha256(chunk)), last));
    }

    @Test
    void aPreviousVersionThatIsGoneEndsTheSearchWithNothing() throws InterruptedException {
        List<MissingChunk> missing = List.of(new MissingChunk(0, 1, Bytes32.ZERO));

        worker.reuse(new StateEffect.ReuseChunks("fetch", Bytes32.ZERO, LAYOUT, Bytes32.ZERO, 1 << 20, missing));

        assertThat(told.take()).isEqualTo(new StateInput.ChunksReused("fetch", new BitSet()));
    }

    @Test
    void theFileIsSyncedOnceAndBeforeTheReportThatCompletesTheFetch() throws InterruptedException {
        IntStream.range(0, 100).forEach(generation -> store(generation, generation == 99));
        for (int reports = 0; reports < 100; reports++) {
            assertThat(told.take()).isInstanceOf(StateInput.GenerationsStored.class);
        }

        assertThat(metrics.sync().count()).isEqualTo(1);
    }

    @Test
    void anEarlyGenerationIsReportedWithoutASync() throws InterruptedException {
        store(3);

        assertThat(told.take()).isEqualTo(new StateInput.GenerationsStored("fetch", List.of(3)));
        assertThat(metrics.sync().count()).isZero();
    }

    @Test
    void eachGenerationIsReportedOnceAndOnlyWhenItIsInTheFile() throws InterruptedException, IOException {
        List<Integer> all = IntStream.range(0, LAYOUT.generations()).boxed().toList();
        all.forEach(this::store);

        List<Integer> reported = new ArrayList<>();
        while (reported.size() < all.size()) {
            for (int generation : ((StateInput.GenerationsStored) told.take()).generations()) {
                assertThat(storage.content().read(Bytes32.ZERO, LAYOUT.offsetOf(generation), 1))
                        .contains(new byte[] {1});
                reported.add(generation);
            }
        }
        assertThat(reported).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void workThatClosingCutsShortDoesNotFailItsFetch() throws InterruptedException {
        CountDownLatch writing = new CountDownLatch(1);
        AtomicReference<Thread> writer = new AtomicReference<>();
        storage.content().room().limit(1, 0, (_, _, _) -> {
            writer.set(Thread.currentThread());
            writing.countDown();
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return Eviction.IMPOSSIBLE;
        });
        store(3);
        writing.await();

        worker.close();
        writer.get().join();

        assertThat(told).isEmpty();
    }

    @Test
    void aFileThatCannotBeWrittenStopsItsFetch() throws InterruptedException, IOException {
        Files.createDirectories(storage.content().fileOf(Bytes32.ZERO));

        store(0);

        assertThat(told.take()).isInstanceOf(StateInput.StoringFailed.class);
    }

    @Test
    void aFetchThatCannotFitFailsAtItsFirstStep() throws InterruptedException {
        storage.content().room().limit(0, 1L << 59, (_, _, _) -> Eviction.IMPOSSIBLE);
        worker.find(new StateEffect.FindGenerations("fetch", Bytes32.ZERO, LAYOUT));

        assertThat(((StateInput.StoringFailed) told.take()).sentence()).startsWith("The disk is too full");
    }

    @Test
    void theCheckOfAResumedFetchReportsItsProgress() throws InterruptedException, IOException {
        List<byte[]> chunks = Collections.nCopies(4, new byte[ShardLayout.CHUNK_BYTES]);
        List<Bytes32> hashes = ShardLayout.hashes(LAYOUT.shards(0, chunks));
        BitSet stored = new BitSet();
        stored.set(10, 80);
        // The file reads as zeros up to this generation.
        storage.content().write(Bytes32.ZERO, LAYOUT.offsetOf(79), chunks);
        storage.records()
                .commit(stored.stream()
                        .mapToObj(at -> Tables.generation(Bytes32.ZERO, at, hashes))
                        .toList());

        worker.find(new StateEffect.FindGenerations("fetch", Bytes32.ZERO, LAYOUT));

        assertThat(told.take()).isEqualTo(new StateInput.ContentRead(Bytes32.ZERO, ReadProgress.STEP_BYTES));
        assertThat(told.take()).isEqualTo(new StateInput.GenerationsFound("fetch", stored));
        assertThat(metrics.sync().count())
                .as("syncs of what a killed process may have left")
                .isEqualTo(1);
    }
}
