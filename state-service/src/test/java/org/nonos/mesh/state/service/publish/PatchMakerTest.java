package org.nonos.mesh.state.service.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.service.TwoNodes;
import org.nonos.mesh.state.service.runtime.StateEngine;
import org.nonos.mesh.state.service.runtime.StateRuntime;
import org.nonos.mesh.state.service.storage.ContentStore;

/** Makes patches in a real state layer. */
@Tag("slow")
class PatchMakerTest {
    private static final int BYTES = 400_000;

    private TwoNodes nodes;
    private StateEngine engine;
    private ContentStore content;
    private PatchMaker maker;

    @BeforeEach
    void start(@TempDir Path folder) {
        nodes = new TwoNodes(folder, 1);
        StateRuntime runtime = nodes.nodes.getFirst().runtime;
        engine = await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(runtime::engine, Objects::nonNull);
        content = runtime.storage().content();
        maker = new PatchMaker(engine.ownPatches(), engine.publisher(), content);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** Each byte has this many random bits. */
    private Bytes32 publish(int seed, int length, int bits) throws Exception {
        byte[] bytes = new byte[length];
        Random random = new Random(seed);
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt(1 << bits);
        }
        Publication publication = engine.publisher().begin("app", "1", Coding.FOUR_PLUS_TWO);
        try {
            publication.add(ByteBuffer.wrap(bytes));
            return engine.publisher()
                    .finish("app", "1", publication)
                    .capsule()
                    .manifest()
                    .capsuleId();
        } finally {
            engine.publisher().end(publication);
        }
    }

    private PatchOrder update(int bits) throws Exception {
        return new PatchOrder(Optional.of(publish(1, BYTES, bits)), publish(1, BYTES + 100, bits), false, false, false);
    }

    private Optional<String> make(PatchOrder order) throws Exception {
        return maker.make(new PatchJob(order, () -> 0));
    }

    @Test
    void onlyUsefulPatchesArePublishedAndNoneIsEncodedTwice() throws Exception {
        PatchOrder noise = update(8);
        PatchOrder unrelated =
                new PatchOrder(Optional.of(publish(2, BYTES, 4)), publish(3, BYTES, 4), false, false, false);
        PatchOrder tiny =
                new PatchOrder(Optional.empty(), publish(4, 2 * ShardLayout.CHUNK_BYTES, 0), false, false, false);
        for (PatchOrder order : List.of(noise, unrelated, tiny)) {
            assertThat(make(order)).isEmpty();
            assertThat(maker.hasWork(order)).isFalse();
        }
        assertThat(engine.ownPatches().held()).containsOnlyKeys(noise.update(), unrelated.firstDownload());
    }

    @Test
    void scarceRoomGoesToTheUpdateAndNothingIsEvicted() throws Exception {
        PatchOrder order = update(4);
        content.room().limit(content.room().usedBytes() + 10_000, 0, (_, _, _) -> {
            throw new AssertionError("A patch must evict nothing.");
        });
        assertThat(make(order)).contains(PatchMaker.NO_ROOM);
        assertThat(engine.ownPatches().held()).containsOnlyKeys(order.update());
    }

    @Test
    void workThatIsCancelledHalfwayLeavesNothing() throws Exception {
        PatchOrder order = update(4);
        long usedBytes = content.room().usedBytes();
        PatchJob job =
                new PatchJob(order, () -> content.room().usedBytes() > usedBytes ? PatchJob.ABANDONED_MILLIS + 1 : 0);
        assertThatThrownBy(() -> maker.make(job)).isInstanceOf(CancellationException.class);
        assertThat(content.room().usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void nobodyPatchesAnotherPublishersCapsuleOrUploadsAPatch() throws Exception {
        PatchOrder order = update(4);
        OwnPatches ofAnother = new OwnPatches(engine.core(), new NodeId(Bytes32.ZERO));
        assertThat(new PatchMaker(ofAnother, engine.publisher(), content).hasWork(order))
                .isFalse();
        assertThatThrownBy(() -> engine.publisher()
                        .begin(order.update().name(), order.update().version(), Coding.FOUR_PLUS_TWO))
                .hasMessageContaining("as a patch");
    }

    @Test
    void onlyASmallUpdateLeavesTheCompressionForLater() throws Exception {
        PatchOrder both = update(4);
        PatchOrder small = new PatchOrder(both.base(), both.target(), false, true, false);
        PatchOrder unrelated = new PatchOrder(both.base(), publish(3, BYTES, 4), false, true, false);
        assertThat(make(small)).isEmpty();
        assertThat(make(unrelated)).isEmpty();
        assertThat(engine.ownPatches().held()).containsOnlyKeys(small.update(), unrelated.firstDownload());
        assertThat(maker.hasWork(small)).isFalse();
        assertThat(maker.hasWork(both)).isTrue();
    }
}
