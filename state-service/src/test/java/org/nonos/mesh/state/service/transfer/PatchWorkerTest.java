package org.nonos.mesh.state.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.patch.PatchEncoder;
import org.nonos.mesh.state.patch.RandomBytes;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.ContentStore;

@Timeout(60)
class PatchWorkerTest {

    private static final int LENGTH = 300_000;
    private static final ShardLayout LAYOUT = new ShardLayout(LENGTH, Coding.FOUR_PLUS_TWO);

    private final BlockingQueue<StateInput> told = new LinkedBlockingQueue<>();
    private final List<StateEffect.PatchStep> steps = new ArrayList<>();
    private final BitSet stored = new BitSet();
    private ContentStore content;
    private PatchWorker worker;
    private long inputBytes;

    @BeforeEach
    void storeABaseAndThreePatches(@TempDir Path folder) throws IOException {
        content = ContentStore.open(folder);
        worker = new PatchWorker(content, told::add, new StateMetrics(new SimpleMeterRegistry()));
        content.write(id(0), 0, List.of(version(0)));
        for (int number = 1; number <= 3; number++) {
            ByteArrayOutputStream patch = new ByteArrayOutputStream();
            PatchEncoder.encode(
                    RandomBytes.of(version(number - 1)), RandomBytes.of(version(number)), LENGTH, patch, _ -> {});
            content.write(id(-number), 0, List.of(patch.toByteArray()));
            steps.add(new StateEffect.PatchStep(id(-number), id(number), LAYOUT));
        }
        inputBytes = content.room().usedBytes();
    }

    @AfterEach
    void stop() {
        worker.close();
    }

    private static Bytes32 id(int number) {
        return Hashes.sha256(new byte[] {(byte) number});
    }

    private static byte[] version(int number) {
        byte[] bytes = new byte[LENGTH];
        new Random(1).nextBytes(bytes);
        Arrays.fill(bytes, 0, 1_000 * number, (byte) 7);
        return bytes;
    }

    private StateInput apply() throws InterruptedException {
        worker.apply(new StateEffect.ApplyPatches("fetch", Optional.of(id(0)), steps, stored));
        return told.take();
    }

    private void assertFailsAndLeavesNothing() throws InterruptedException {
        assertThat(apply()).isInstanceOf(StateInput.PatchesFailed.class);
        assertThat(content.room().capsules()).doesNotContain(id(1), id(2), id(3));
    }

    @Test
    void aChainNeedsRoomForTwoResultsAndLeavesOnlyTheLast() throws InterruptedException {
        content.room().limit(inputBytes + 2 * LENGTH, 0, (_, _, _) -> Eviction.IMPOSSIBLE);

        StateInput.PatchesApplied applied = (StateInput.PatchesApplied) apply();

        assertThat(content.fileOf(id(3))).hasBinaryContent(version(3));
        assertThat(applied.generations().getLast())
                .startsWith(Hashes.sha256(Arrays.copyOfRange(version(3), LAYOUT.bytesOf(0), LENGTH)));
        assertThat(content.room().leftBytes()).isEqualTo(LENGTH);
    }

    @Test
    void verifiedGenerationsAreNotOverwritten() throws IOException, InterruptedException {
        byte[] verified = new byte[LAYOUT.bytesOf(0)];
        content.write(id(3), 0, List.of(verified));
        stored.set(0);

        assertThat(apply()).isInstanceOf(StateInput.PatchesApplied.class);

        assertThat(content.read(id(3), 0, verified.length)).contains(verified);
    }

    @Test
    void aLackOfRoomEndsTheWork() throws InterruptedException {
        content.room().limit(inputBytes + LENGTH, 0, (_, _, _) -> Eviction.IMPOSSIBLE);

        assertFailsAndLeavesNothing();
        assertThat(content.room().leftBytes()).isEqualTo(LENGTH);
    }

    @Test
    void aCancellationEndsTheWork() throws InterruptedException {
        content.room().limit(inputBytes + LENGTH, 0, (_, _, _) -> {
            worker.cancel("fetch");
            content.room().limit(0, 0, (_, _, _) -> Eviction.IMPOSSIBLE);
            return Eviction.DONE;
        });

        assertFailsAndLeavesNothing();
    }

    @Test
    void aDamagedPatchEndsTheWork() throws IOException, InterruptedException {
        content.write(id(-2), 0, List.of(new byte[16]));

        assertFailsAndLeavesNothing();
    }

    @Test
    void aMissingBaseEndsTheWork() throws IOException, InterruptedException {
        content.delete(id(0));

        assertFailsAndLeavesNothing();
    }
}
