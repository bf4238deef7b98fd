package org.nonos.mesh.state.reuse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.MissingChunk;
import org.nonos.mesh.state.api.TransferShape;

/** Makes and searches versions in memory. As a program, it prints what an update from one file to another costs. */
public final class PreviousVersions {

    private PreviousVersions() {}

    public static byte[] random(long seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    public static byte[] inserted(byte[] into, int at, byte[] part) {
        return ByteBuffer.allocate(into.length + part.length)
                .put(into, 0, at)
                .put(part)
                .put(into, at, into.length - at)
                .array();
    }

    /** The chunks that the finder finds, by their index. */
    public static Map<Integer, byte[]> search(ChunkFinder finder, byte[] previous) {
        Map<Integer, byte[]> found = new TreeMap<>();
        for (Optional<ChunkFinder.Block> block = finder.next(); block.isPresent(); block = finder.next()) {
            int from = (int) block.get().offset();
            finder.search(Arrays.copyOfRange(previous, from, from + block.get().length()))
                    .forEach(chunk -> found.put(chunk.index(), chunk.content()));
        }
        return found;
    }

    static ShardLayout layout(long length) {
        return new ShardLayout(length, Coding.FOUR_PLUS_TWO);
    }

    static byte[] chunk(byte[] content, int index) {
        int from = index * ShardLayout.CHUNK_BYTES;
        return Arrays.copyOfRange(content, from, Math.min(content.length, from + ShardLayout.CHUNK_BYTES));
    }

    static List<MissingChunk> index(byte[] content) {
        return IntStream.range(0, layout(content.length).chunks())
                .mapToObj(i ->
                        new MissingChunk(i, RollingChecksum.of(chunk(content, i)), Hashes.sha256(chunk(content, i))))
                .toList();
    }

    /** @param args pairs of files, the previous version first */
    public static void main(String[] args) throws IOException {
        for (int i = 0; i < args.length; i += 2) {
            byte[] previous = Files.readAllBytes(Path.of(args[i]));
            byte[] next = Files.readAllBytes(Path.of(args[i + 1]));
            ShardLayout layout = layout(next.length);
            Map<Integer, byte[]> found = search(new ChunkFinder(layout, index(next), previous.length), previous);
            long missing = next.length
                    - found.values().stream().mapToLong(chunk -> chunk.length).sum();
            long answers = IndexPage.count(layout)
                    + (missing == 0
                            ? 0
                            : TransferShape.of(layout(missing), FetchOptions.Profile.FRUGAL)
                                    .answers());
            System.out.printf(
                    "%s: %d bytes, %d of %d chunks reused, %d answers, %.3f copies%n",
                    args[i + 1],
                    next.length,
                    found.size(),
                    layout.chunks(),
                    answers,
                    (double) answers * TransferShape.ANSWER_BYTES / next.length);
        }
    }
}
