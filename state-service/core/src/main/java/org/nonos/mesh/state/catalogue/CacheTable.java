package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Remembers the order in which the cache's copies were last used, and how much of each unfinished one is stored. The order is a
 * counter, so a clock that is set does not disturb it. A copy from release 0.4.0 or earlier has no entry until it is used.
 */
public final class CacheTable {

    private static final long UNKNOWN_BYTES = -1;

    private record Entry(long lastUse, long storedBytes) {}

    private static final Entry NONE = new Entry(0, UNKNOWN_BYTES);

    private final Map<Bytes32, Entry> entries = new HashMap<>();
    private final Set<Bytes32> unsaved = new HashSet<>();
    private long uses;
    private long changes;

    /** Takes a row back from the store, and returns false if it is damaged. */
    public boolean restore(byte[] key, byte[] value) {
        ByteReader reader = new ByteReader(value);
        Entry entry = new Entry(reader.u63(), reader.i64());
        boolean valid = key.length == Bytes32.LENGTH && reader.finish(() -> entry) instanceof Decoded.Ok<Entry>;
        if (valid) {
            entries.put(Bytes32.of(key), entry);
            uses = Math.max(uses, entry.lastUse());
        }
        return valid;
    }

    /** Makes the copy the most recently used one. Reading must work on a full disk, so only {@link #save} writes this. */
    public void used(Bytes32 capsuleId) {
        Entry before = entries.getOrDefault(capsuleId, NONE);
        if (before.lastUse() == 0 || before.lastUse() < uses) {
            uses++;
            entries.put(capsuleId, new Entry(uses, before.storedBytes()));
            unsaved.add(capsuleId);
        }
    }

    public List<Write> save() {
        List<Write> writes = unsaved.stream().sorted().map(this::row).toList();
        unsaved.clear();
        return writes;
    }

    /** Records how much of the capsule its fetch has stored so far. */
    public Write stored(Bytes32 capsuleId, long bytes) {
        changes++;
        uses++;
        entries.put(capsuleId, new Entry(uses, bytes));
        return row(capsuleId);
    }

    private Write row(Bytes32 capsuleId) {
        Entry entry = entries.getOrDefault(capsuleId, NONE);
        return Write.put(
                Tables.CACHE,
                capsuleId.toArray(),
                new ByteWriter(16).u63(entry.lastUse()).i64(entry.storedBytes()).toArray());
    }

    List<Write> remove(Bytes32 capsuleId) {
        unsaved.remove(capsuleId);
        return entries.remove(capsuleId) == null ? List.of() : List.of(Write.delete(Tables.CACHE, capsuleId.toArray()));
    }

    /** Returns a number that is greater for a copy that was used later, and 0 for one without an entry. */
    public long lastUse(Bytes32 capsuleId) {
        return entries.getOrDefault(capsuleId, NONE).lastUse();
    }

    public OptionalLong storedBytes(Bytes32 capsuleId) {
        long bytes = entries.getOrDefault(capsuleId, NONE).storedBytes();
        return bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes);
    }

    /** Grows whenever a fetch has stored something. */
    public long changes() {
        return changes;
    }
}
