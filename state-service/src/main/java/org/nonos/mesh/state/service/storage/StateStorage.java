package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.service.migration.StateMigrations;

/**
 * The state layer's folder: {@code state.db} for records, {@code content/} for content, locked against a second node.
 */
public record StateStorage(DataFolder folder, Store records, ContentStore content) implements AutoCloseable {

    private static final int BATCH_ROWS = 1_024;

    /** No peer can supply the deny list, the pins and unlisted marks, what follows keep, or the keys of private releases. */
    private static final Set<String> DECISIONS = Set.of(Tables.DENIED, Tables.MARK, Tables.CLAIM, Tables.ACCESS);

    /** Content lies in folders that are named by the first two digits of capsule ids. */
    static final String CONTENT_FOLDERS = "[0-9a-f][0-9a-f]";

    /** @throws OperatorError with one sentence when the folder is locked, open to others, or cannot be written */
    public static StateStorage open(Path path) {
        DataFolder folder = DataFolder.open(path);
        try {
            ContentStore content = ContentStore.open(path.resolve("content"));
            return new StateStorage(folder, folder.store("state.db", StateMigrations.STEPS, DECISIONS), content);
        } catch (IOException e) {
            folder.close();
            throw DataFolder.unusable("the folder " + path + " cannot be used", e, path);
        } catch (OperatorError e) {
            folder.close();
            throw e;
        }
    }

    Path contentFolder() {
        return folder.path().resolve("content");
    }

    /** Whether there is content and the records know of no capsule; before the core runs, which may learn of one. */
    public boolean recordsLost() {
        if (Stream.of(CatalogueTables.MANIFESTS, Tables.MANIFEST, Tables.PRIVATE_MANIFEST)
                .anyMatch(table -> !records.page(table, new byte[0], 1).isEmpty())) {
            return false;
        }
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(contentFolder(), CONTENT_FOLDERS)) {
            return folders.iterator().hasNext();
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether any part of a capsule's content was written and recorded. */
    public boolean recordsTellOf(Bytes32 capsuleId) {
        byte[] id = capsuleId.toArray();
        return records.page(Tables.GENERATION, id, 1).stream()
                .anyMatch(entry -> Arrays.equals(Arrays.copyOf(entry.key(), id.length), id));
    }

    /** Repairs the indexes if the store was damaged. It must come before the core is made. A crash repeats the repair until {@code onDamage} has run. */
    public void repair(Runnable onDamage) {
        IndexRepair.ifNeeded(records.lastDamage(), records, onDamage);
    }

    /** Gives the core its stored entries, and runs {@code progress} after each. Returns the number of damaged entries that were left out. */
    public int restore(StateCore core, Runnable progress) {
        int refused = 0;
        for (String table : Tables.RESTORED) {
            boolean indexes = Tables.UNINDEXED.contains(table);
            List<Store.Entry> page = records.page(table, new byte[0], BATCH_ROWS);
            for (; !page.isEmpty(); page = records.page(table, page.getLast().key(), BATCH_ROWS)) {
                for (Store.Entry row : page) {
                    refused += core.restore(table, row.key(), row.value()).isEmpty() ? 0 : 1;
                    progress.run();
                }
                if (indexes) {
                    records.commit(core.takeRestored());
                    core.forgetCommitted();
                }
            }
        }
        return refused;
    }

    /** The shard hashes of a generation whose chunks were written. */
    Optional<List<Bytes32>> shardHashes(Bytes32 capsuleId, int generation) {
        return records.get(Tables.GENERATION, Tables.generationKey(capsuleId, generation))
                .map(Tables::readGeneration);
    }

    /** The same of so many generations in a row, in one query; empty unless all are there. */
    Optional<List<List<Bytes32>>> shardHashes(Bytes32 capsuleId, int first, int count) {
        byte[] before = first == 0 ? capsuleId.toArray() : Tables.generationKey(capsuleId, first - 1);
        List<Store.Entry> rows = records.page(Tables.GENERATION, before, count);
        // Keys come in order, so with the last all are the right ones.
        return rows.size() == count
                        && Arrays.equals(rows.getLast().key(), Tables.generationKey(capsuleId, first + count - 1))
                ? Optional.of(rows.stream()
                        .map(row -> Tables.readGeneration(row.value()))
                        .toList())
                : Optional.empty();
    }

    @Override
    public void close() {
        records.close();
        folder.close();
    }
}
