package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.ok;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Packs as files, with a count of what is fetched. */
final class DiskPacks implements PackSink, PackSource {

    long fetchedBytes;
    final Map<Bytes32, BitSet> fetched = new HashMap<>();
    private final Path folder;
    private int count;

    DiskPacks(Path folder) {
        this.folder = folder;
    }

    Path file(Bytes32 capsuleId) {
        return folder.resolve(capsuleId.hex());
    }

    long storedBytes(List<Bytes32> packs) {
        return packs.stream().mapToLong(id -> file(id).toFile().length()).sum();
    }

    /** A new reader, as from a decoded head; the counts start again. */
    ZoneReader open(ZoneWriter.Result version) throws IOException {
        fetchedBytes = 0;
        fetched.clear();
        byte[] stored = new ZoneContent(Optional.of(version.snapshot()), Optional.empty(), Map.of()).encodeSecret();
        return new ZoneReader(ok(ZoneContent.decode(stored)).files().orElseThrow(), this);
    }

    @Override
    public void append(byte[] chunk) throws IOException {
        try (RandomAccessFile out =
                new RandomAccessFile(file(TestZone.node(count).key()).toFile(), "rw")) {
            assertThat(out.length() % ShardLayout.CHUNK_BYTES).isZero();
            out.seek(out.length());
            out.write(chunk);
        }
    }

    @Override
    public Bytes32 finishPack() {
        return TestZone.node(count++).key();
    }

    @Override
    public byte[] chunk(Bytes32 capsuleId, int index) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file(capsuleId).toFile(), "r")) {
            byte[] chunk = new byte[new ShardLayout(in.length(), Coding.FOUR_PLUS_TWO).chunkLength(index)];
            in.seek((long) index * ShardLayout.CHUNK_BYTES);
            in.readFully(chunk);
            fetchedBytes += chunk.length;
            fetched.computeIfAbsent(capsuleId, id -> new BitSet()).set(index);
            return chunk;
        }
    }
}
