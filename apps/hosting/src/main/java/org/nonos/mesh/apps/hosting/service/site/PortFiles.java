package org.nonos.mesh.apps.hosting.service.site;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.util.concurrent.Striped;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.zip.GZIPOutputStream;

/**
 * Derives the entity tags and the bodies of the ordinary ports from the files' content. Bodies are stored under their tags, so a file
 * that a release leaves unchanged is not compressed again. All ports share one object.
 */
final class PortFiles {

    /** The first visitor of a larger file would wait too long for its digest. */
    static final long MAX_HASHED_BYTES = 64 << 20;

    private static final int MAX_PLAIN_BYTES = 1 << 20;
    private static final int MAX_COMPRESSED_BYTES = 8 << 20;
    private static final int PLAIN_CACHE_BYTES = 16 << 20;
    private static final int COMPRESSED_CACHE_BYTES = 32 << 20;
    private static final int TAG_CACHE_BYTES = 4 << 20;
    private static final int TAG_OVERHEAD_BYTES = 256;
    private static final int MAX_OVERSIZED = 1_024;
    private static final int MAX_COMPRESSIONS = 4;
    private static final int BLOCK_BYTES = 64 * 1024;

    private final BodyCache plain = new BodyCache(PLAIN_CACHE_BYTES);
    private final BodyCache compressed = new BodyCache(COMPRESSED_CACHE_BYTES);
    private final Striped<Lock> compressions = Striped.lock(MAX_COMPRESSIONS);

    private final Cache<String, String> digests = CacheBuilder.newBuilder()
            .maximumWeight(TAG_CACHE_BYTES)
            .weigher((String name, String _) -> TAG_OVERHEAD_BYTES + name.length())
            .build();

    /** These files remain too large for the cache when they are compressed. */
    private final Cache<String, Boolean> oversized =
            CacheBuilder.newBuilder().maximumSize(MAX_OVERSIZED).build();

    /**
     * Returns the SHA-256 of a file. The archive's checksum would be cheaper, but a thief of the publisher's key could forge it, and caches
     * would then keep his file after her next release.
     *
     * @param name consists of the site's version and the file's path
     */
    String digest(String name, ByteSource content) throws IOException {
        try {
            return Caches.get(digests, name, () -> {
                try {
                    return content.hash(Hashing.sha256()).toString();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns a body that is in memory, and does not block. The caller must release the buffer. */
    Optional<ByteBuf> find(String tag, boolean gzip) {
        return (gzip ? compressed : plain).get(tag);
    }

    /** Returns nothing if the body does not fit into memory. The caller must release the buffer. */
    Optional<ByteBuf> load(String tag, boolean gzip, ByteSource content) throws IOException {
        Optional<ByteBuf> found = find(tag, gzip);
        if (found.isPresent() || (!gzip && content.size() > MAX_PLAIN_BYTES)) {
            return found;
        }
        if (!gzip) {
            return plain.put(tag, content.read());
        }
        Lock lock = compressions.get(tag);
        lock.lock();
        try {
            found = find(tag, true);
            return found.isPresent() || oversized.getIfPresent(tag) != null ? found : compress(tag, content);
        } finally {
            lock.unlock();
        }
    }

    private Optional<ByteBuf> compress(String tag, ByteSource content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (InputStream in = content.openStream();
                GZIPOutputStream out = new GZIPOutputStream(packed, BLOCK_BYTES)) {
            byte[] block = new byte[BLOCK_BYTES];
            for (int got = in.read(block); got >= 0; got = in.read(block)) {
                out.write(block, 0, got);
                if (packed.size() > MAX_COMPRESSED_BYTES) {
                    oversized.put(tag, true);
                    return Optional.empty();
                }
            }
        }
        return compressed.put(tag, packed.toByteArray());
    }
}
