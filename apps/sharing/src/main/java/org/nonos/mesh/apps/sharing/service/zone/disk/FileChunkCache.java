package org.nonos.mesh.apps.sharing.service.zone.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.ChunkCache;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * One unsynced file for each chunk, named {@code PACK.INDEX}. Names and contents are encrypted, since whoever has a link knows its
 * chunks. The least recently used pack is evicted first.
 */
public final class FileChunkCache implements ChunkCache {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{64})\\.(\\d{1,5})");

    private static final int COUNTER_BYTES = 16;

    private final ZoneFolder folder;
    private final byte[] secret;
    private final NameCipher names;
    private final long capacityBytes;
    private final Map<Bytes32, BitSet> byPack = new LinkedHashMap<>(16, 0.75f, true);
    private long chunks;

    public FileChunkCache(Path path, byte[] secret, long capacityBytes) {
        this.secret = secret.clone();
        this.names = new NameCipher(secret, "cache");
        this.folder = new ZoneFolder(path);
        this.capacityBytes = capacityBytes;
        folder.recover(NAME)
                .forEach(name -> add(new ChunkId(names.reveal(name.group(1)), Integer.parseInt(name.group(2)))));
    }

    @Override
    public Optional<PackChunk> get(ChunkId id) {
        try {
            return contains(id)
                    ? ChunkSlots.read(folder.resolve(nameOf(id)), 0).map(it -> crypt(id, it))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public synchronized boolean contains(ChunkId id) {
        BitSet present = byPack.get(id.pack());
        return present != null && present.get(id.index());
    }

    @Override
    public synchronized void put(ChunkId id, PackChunk chunk, Collection<Bytes32> inUse) {
        if (get(id).isPresent()) {
            return;
        }
        // On a disk that is nearly full, the cache leaves room for the download itself.
        while (!contains(id) && usedBytes() + PackChunk.BYTES > Math.min(capacityBytes, folder.freeBytes())) {
            Optional<Bytes32> oldest = byPack.keySet().stream()
                    .filter(pack -> !inUse.contains(pack))
                    .findFirst();
            if (oldest.isEmpty()) {
                return;
            }
            remove(List.of(oldest.get()));
        }
        try (FileChannel file = folder.openToWrite(nameOf(id))) {
            add(id);
            ChunkSlots.write(file, 0, crypt(id, chunk));
        } catch (IOException e) {
            // The download goes on; a chunk that was written in part reads as missing.
        }
    }

    private void add(ChunkId id) {
        chunks += contains(id) ? 0 : 1;
        byPack.computeIfAbsent(id.pack(), _ -> new BitSet()).set(id.index());
    }

    @Override
    public synchronized void remove(Collection<Bytes32> packs) {
        for (Bytes32 pack : packs) {
            BitSet present = byPack.remove(pack);
            if (present != null) {
                chunks -= present.cardinality();
                present.stream().forEach(index -> folder.delete(nameOf(new ChunkId(pack, index))));
            }
        }
    }

    @Override
    public long capacityBytes() {
        return capacityBytes;
    }

    public synchronized long usedBytes() {
        return chunks * PackChunk.BYTES;
    }

    private String nameOf(ChunkId id) {
        return names.conceal(id.pack()) + "." + id.index();
    }

    /** AES-CTR, which is its own inverse. A pack's id fixes its content, so a key stream never covers two. */
    private PackChunk crypt(ChunkId id, PackChunk chunk) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(
                            Hashes.domain("zone-cache-key", secret, id.pack().toArray())
                                    .toArray(),
                            "AES"),
                    new IvParameterSpec(ByteBuffer.allocate(COUNTER_BYTES)
                            .putInt(id.index())
                            .array()));
            return new PackChunk(cipher.doFinal(chunk.bytes()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no AES-CTR", e);
        }
    }
}
