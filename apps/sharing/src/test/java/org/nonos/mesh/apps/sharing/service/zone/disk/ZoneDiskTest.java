package org.nonos.mesh.apps.sharing.service.zone.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class ZoneDiskTest {
    private static final Bytes32 A = Hashes.sha256(new byte[] {1});
    private static final Bytes32 B = Hashes.sha256(new byte[] {2});
    private static final RowFormat<String> TEXT = new RowFormat<>((text, out) -> out.text(text), in -> in.text(100));
    private static final PackChunk CHUNK = new PackChunk(new byte[PackChunk.BYTES]);

    @TempDir
    Path folder;

    @Test
    void rowsAreEncryptedAndBoundToTheirKey() throws IOException {
        FileTables tables = new FileTables(folder, A.toArray(), new SecureRandom());
        tables.open("t", TEXT).put(A, "the marker");
        Path moved = Files.copy(folder.resolve("t/" + A.hex()), folder.resolve("t/" + B.hex()));
        assertThat(Files.readString(moved, StandardCharsets.ISO_8859_1)).doesNotContain("marker");
        assertThat(tables.open("t", TEXT).values()).containsExactly("the marker");
        assertThat(tables.damagedFolders()).containsExactly(folder.resolve("t"));
    }

    @Test
    void aTruncatedPackKeepsItsOtherChunksReadable() throws IOException {
        FilePackStore store = new FilePackStore(folder, new PackQuota(0), () -> {});
        Stream.of(1, 0, 0, 1).forEach(index -> store.append(A, new ChunkId(B, index), CHUNK, 2));
        assertThat(store.has(A, B)).isTrue();
        try (FileChannel file =
                FileChannel.open(folder.resolve(A.hex() + "-" + B.hex() + "-2"), StandardOpenOption.WRITE)) {
            file.truncate(100_000);
        }
        assertThat(store.read(A, new ChunkId(B, 1))).isEmpty();
        assertThat(store.read(A, new ChunkId(B, 0))).isPresent();
        assertThat(store.has(A, B)).isFalse();
    }

    @Test
    void ownAndMirroredPacksAndDraftsShareOneQuota() {
        ZoneDisk disk = openWithRoomForThreeChunks();
        disk.mirrored().append(A, new ChunkId(B, 0), CHUNK, 1);
        try (PackStore.Draft kept = disk.own().newDraft(B);
                PackStore.Draft refused = disk.own().newDraft(B)) {
            kept.append(new byte[1]);
            kept.commit(A, _ -> new byte[0]);
            refused.append(new byte[1]);
            assertThatThrownBy(() -> refused.append(new byte[1])).hasMessageContaining("zones.quota-bytes");
            assertThat(disk.mirrored().freeBytes()).isZero();
        }
        assertThat(disk.own().freeBytes()).isEqualTo(ChunkSlots.BYTES);
        assertThat(openWithRoomForThreeChunks().own().freeBytes()).isEqualTo(ChunkSlots.BYTES);
        disk.mirrored().retain(A, List.of());
        assertThat(disk.own().freeBytes()).isEqualTo(2L * ChunkSlots.BYTES);
    }

    private ZoneDisk openWithRoomForThreeChunks() {
        return ZoneDisk.open(
                folder, new IdentityKey(A.toArray()), 3L * ChunkSlots.BYTES, 0, new SecureRandom(), () -> {});
    }

    @Test
    void theCacheStaysWithinItsSizeAndDoesNotEvictWhatIsBeingRead() {
        new FileChunkCache(folder, A.toArray(), 2L * PackChunk.BYTES).put(new ChunkId(A, 0), CHUNK, List.of(A));
        FileChunkCache cache = new FileChunkCache(folder, A.toArray(), 2L * PackChunk.BYTES);
        assertThat(cache.get(new ChunkId(A, 0))).isPresent();
        IntStream.range(0, 3).forEach(index -> cache.put(new ChunkId(B, index), CHUNK, List.of(B)));
        assertThat(folder.toFile().list()).hasSize(2);
        assertThat(List.of(0, 1)).allMatch(index -> cache.contains(new ChunkId(B, index)));
    }

    @Test
    void aPackThatCannotBeReadIsMissingOnlyWhileThatLasts() throws IOException {
        AtomicInteger reports = new AtomicInteger();
        FilePackStore store = new FilePackStore(folder, new PackQuota(0), reports::incrementAndGet);
        store.append(A, new ChunkId(B, 0), CHUNK, 1);
        Path pack = folder.resolve(A.hex() + "-" + B.hex() + "-1");
        Path away = Files.move(pack, folder.resolve("away"));
        assertThat(store.read(A, new ChunkId(B, 0))).isEmpty();
        Files.move(away, pack);
        assertThat(store.has(A, B)).isTrue();
        assertThat(reports).hasValue(0);

        Files.move(pack, away);
        assertThat(store.read(A, new ChunkId(B, 0))).isEmpty();
        assertThat(store.has(A, B)).isFalse();
        Files.move(away, pack);
        assertThat(store.has(A, B)).isTrue();
        assertThat(store.usedBytes()).isEqualTo(PackChunk.BYTES);
    }

    @Test
    void theNamesOfConcealedRowsDoNotShowTheirKeys() {
        FileTables tables = new FileTables(folder, A.toArray(), new SecureRandom());
        tables.openConcealed("t", TEXT).put(A, "old");
        tables.openConcealed("t", TEXT).put(B, "new");

        assertThat(folder.resolve("t").toFile().list())
                .hasSize(2)
                .noneMatch(it -> it.contains(A.hex()) || it.contains(B.hex()));
        assertThat(tables.openConcealed("t", TEXT).get(A)).contains("old");
        tables.openConcealed("t", TEXT).remove(A);
        assertThat(tables.openConcealed("t", TEXT).keys()).containsExactly(B);
        assertThat(tables.damagedFolders()).isEmpty();
    }
}
