package org.nonos.mesh.state.service.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.ContentStore;

class PublicationTest {

    @TempDir
    Path folder;

    /** The long ones fill each chunk several times, and end within a chunk, at its end, and at a generation's. */
    @ParameterizedTest
    @CsvSource({"1, 1, 4", "65537, 1000, 4", "6000001, 8191, 4", "6356992, 1000000, 6", "6291456, 65536, 4"})
    @Tag("slow")
    void contentAndHashesDoNotDependOnHowTheBytesArrive(int length, int partBytes, int dataShards) throws Exception {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        Bytes32 id = Hashes.sha256(content);
        Coding coding = Coding.ofDataShards(dataShards).orElseThrow();
        ContentStore store = ContentStore.open(folder);
        StateMetrics metrics = new StateMetrics(new SimpleMeterRegistry());

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Publication publication = new Publication(store.draft(), metrics, threads, coding, length)) {
            for (int at = 0; at < length; at += partBytes) {
                assertThat(publication.add(ByteBuffer.wrap(content, at, Math.min(partBytes, length - at))))
                        .isEmpty();
            }
            assertThat(publication.finish()).isEqualTo(hashes(content, coding));
            publication.become(id);
        }

        assertThat(Arrays.mismatch(Files.readAllBytes(store.fileOf(id)), content))
                .isEqualTo(-1);
    }

    private static List<List<Bytes32>> hashes(byte[] content, Coding coding) {
        ShardLayout layout = new ShardLayout(content.length, coding);
        return IntStream.range(0, layout.generations())
                .mapToObj(generation -> {
                    int from = (int) layout.offsetOf(generation);
                    byte[] bytes = Arrays.copyOfRange(content, from, from + layout.bytesOf(generation));
                    return ShardLayout.hashes(layout.shards(generation, layout.split(generation, bytes)));
                })
                .toList();
    }
}
