package org.nonos.mesh.state.service.storage;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.zip.CRC32C;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Remembers the CRC32C of chunks whose SHA-256 this process has verified, so that reading them again needs no second hash.
 * A checksum finds the damage of a disk, but not a deliberate change. It is therefore used only for bytes that are
 * verified again where they arrive. Threads may share one instance.
 */
public final class ChunkChecksums {

    /** The table takes 512 KiB, and has a slot for each chunk of 4 GiB. A chunk that has lost its slot is hashed again. */
    private static final int SLOTS = 1 << 16;

    private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

    ChunkChecksums() {}

    /** Notes chunks that have these hashes. An empty chunk stands for one that is not at hand. */
    public void remember(List<byte[]> chunks, List<Bytes32> hashes) {
        for (int i = 0; i < chunks.size(); i++) {
            if (chunks.get(i).length > 0) {
                slots.set(slotOf(hashes.get(i)), entry(chunks.get(i), hashes.get(i)));
            }
        }
    }

    /** Returns whether the bytes have this hash. A differing checksum never decides, because the slot may belong to another chunk. */
    boolean matches(byte[] chunk, Bytes32 hash) {
        long entry = entry(chunk, hash);
        if (slots.get(slotOf(hash)) == entry) {
            return true;
        }
        boolean matches = Hashes.sha256(chunk).equals(hash);
        if (matches) {
            slots.set(slotOf(hash), entry);
        }
        return matches;
    }

    private static int slotOf(Bytes32 hash) {
        return (int) hash.start() & (SLOTS - 1);
    }

    /** The upper half names the hash, and is never zero like an unused slot. */
    private static long entry(byte[] chunk, Bytes32 hash) {
        CRC32C checksum = new CRC32C();
        checksum.update(chunk, 0, chunk.length);
        return (hash.start() >>> Integer.SIZE | 1) << Integer.SIZE | checksum.getValue();
    }
}
