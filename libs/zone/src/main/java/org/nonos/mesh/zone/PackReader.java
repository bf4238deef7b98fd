package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Reads extents: fetches, decrypts and inflates only the chunks and blocks that they touch. */
final class PackReader {

    /** Reading in order alternates between packs, and should not fetch a chunk again at each return. */
    private static final int MAX_CACHED = Snapshot.MAX_PACKS;

    /** A read in order keeps only so many chunks: more would outlive the young generation, and fill the heap with garbage. */
    private static final int MAX_BEHIND = 4;

    private record ChunkId(int pack, int index) {}

    private final PackSource source;
    private final Map<Integer, Pack> packs = new HashMap<>();
    private final LruCache<Pack, ZoneCipher> ciphers = new LruCache<>(MAX_CACHED, pack -> new ZoneCipher(pack.key()));
    private final LruCache<ChunkId, byte[]> chunks;
    private final LruCache<Extent, byte[]> blocks;

    PackReader(PackSource source) {
        this(source, MAX_CACHED);
    }

    PackReader(PackSource source, int maxCachedChunks) {
        this.source = source;
        this.chunks = new LruCache<>(maxCachedChunks, this::decrypt);
        this.blocks = new LruCache<>(Math.ceilDiv(maxCachedChunks, 4), this::inflate);
    }

    void add(Pack pack) {
        packs.put(pack.number(), pack);
    }

    Pack packOf(Extent extent) throws ZoneException {
        Pack pack = packs.get(extent.pack());
        if (pack == null || extent.end() > pack.dataBytes()) {
            throw ZoneException.malformed("bad-extent", "an extent lies outside the zone's packs");
        }
        return pack;
    }

    byte[] read(Extent extent) throws IOException {
        byte[] bytes = new byte[extent.length()];
        read(extent, bytes, 0);
        return bytes;
    }

    void read(Extent extent, byte[] target, int targetOffset) throws IOException {
        if (extent.isDeflated()) {
            byte[] block = blocks.get(extent.slice(-extent.skip(), extent.inflatedBytes()));
            System.arraycopy(block, extent.skip(), target, targetOffset, extent.length());
            return;
        }
        int pack = packOf(extent).number();
        for (int at = extent.offset(); at < extent.end(); ) {
            byte[] chunk = chunks.get(new ChunkId(pack, at / Pack.CHUNK_BYTES));
            int from = at % Pack.CHUNK_BYTES;
            int count = Math.min(extent.end() - at, Pack.CHUNK_BYTES - from);
            if (from + count > chunk.length) {
                throw ZoneException.malformed("bad-chunk", "a pack is shorter than its index says");
            }
            System.arraycopy(chunk, from, target, targetOffset + at - extent.offset(), count);
            at += count;
        }
    }

    /** Returns false if the source did not take all of the extent's chunks. */
    boolean prefetch(Extent extent) throws ZoneException {
        Pack pack = packOf(extent);
        for (int index = extent.offset() / Pack.CHUNK_BYTES;
                index < Math.ceilDiv(extent.end(), Pack.CHUNK_BYTES);
                index++) {
            if (!chunks.contains(new ChunkId(pack.number(), index)) && !source.prefetch(pack.capsuleId(), index)) {
                return false;
            }
        }
        return true;
    }

    private byte[] decrypt(ChunkId id) throws IOException {
        Pack pack = Objects.requireNonNull(packs.get(id.pack()));
        if (chunks.contains(new ChunkId(id.pack(), id.index() - 1))) {
            chunks.remove(new ChunkId(id.pack(), id.index() - MAX_BEHIND));
        }
        return ciphers.get(pack)
                .decrypt(id.index(), source.chunk(pack.capsuleId(), id.index()))
                .orElseThrow(() -> ZoneException.malformed("bad-chunk", "a chunk cannot be decrypted"));
    }

    private byte[] inflate(Extent block) throws IOException {
        byte[] deflated = read(Extent.plain(block.pack(), block.offset(), block.deflatedBytes()));
        return ZoneException.require(Compression.inflate(deflated, block.inflatedBytes()));
    }
}
