package org.nonos.mesh.kit.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

/** Durable tables of bytes. What {@link #commit} returned from is on the disk, whatever is killed afterwards. */
public interface Store extends Rows, AutoCloseable {

    /**
     * All of the writes, or none, in order.
     *
     * @throws StoreException with a sentence for the operator; nothing was written
     */
    void commit(List<Write> writes);

    /** Commits all of the writes or none, but need not wait for the disk. A power cut may undo them until the next {@link #commit} returns. */
    default void commitUnsynced(List<Write> writes) {
        commit(writes);
    }

    @Override
    Optional<byte[]> get(String table, byte[] key);

    /** Every entry in key order (unsigned bytes). */
    void scan(String table, BiConsumer<byte[], byte[]> visitor);

    /** Entries whose key is after {@code afterKey} (unsigned bytes; empty: from the start), at most {@code limit}. */
    List<Entry> page(String table, byte[] afterKey, int limit);

    @Override
    default List<Write> after(String table, byte[] afterKey, int limit) {
        return page(table, afterKey, limit).stream()
                .map(row -> Write.put(table, row.key(), row.value()))
                .toList();
    }

    /** Empties a table in batches. Each row's replacements are committed together with its deletion. */
    default void drain(String table, Function<Entry, List<Write>> instead) {
        List<Entry> page;
        do {
            page = page(table, new byte[0], 4_096);
            List<Write> writes = new ArrayList<>();
            for (Entry row : page) {
                writes.add(Write.delete(table, row.key()));
                writes.addAll(instead.apply(row));
            }
            commit(writes);
        } while (!page.isEmpty());
    }

    /** Returns the bytes that the rows take on the disk, without the room that deleted rows have left for new ones. */
    long usedBytes();

    /** Says what the store's disk still has room for. */
    default DiskBudget budget() {
        return DiskBudget.AMPLE;
    }

    /**
     * The newest damage after which the file was mended. Entries of before that time may be missing, or be there although
     * they were deleted; most are as they were. Stays known over restarts. Can change with every call.
     */
    default Optional<Damage> lastDamage() {
        return Optional.empty();
    }

    /**
     * A damaged file that was replaced by one with what could be read of it.
     *
     * @param foundAtMillis when it was found; it is older
     * @param setAside where it is now
     * @param loss tells the operator in whole sentences what is missing, or is empty if that is not known
     */
    record Damage(long foundAtMillis, Path setAside, String loss) {

        /** Keeps a finding about the named store raised for as long as the damaged file exists. */
        public void show(Findings findings, String code, String store) {
            findings.when(
                    Files.exists(setAside),
                    Finding.warning(
                            code,
                            store + " was found damaged at " + Instant.ofEpochMilli(foundAtMillis)
                                    + ". The readable records were kept, and the damaged file was moved to "
                                    + setAside + (". " + loss).stripTrailing(),
                            "Check the disk. Delete the damaged file when you no longer need it, which also clears"
                                    + " this finding."));
        }
    }

    /** One stored pair. */
    record Entry(byte[] key, byte[] value) {}

    @Override
    void close();
}
