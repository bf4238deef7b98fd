package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * The state layer's folder: {@code state.db} for records, {@code content/} for content, locked against a second node.
 */
public record StateStorage(DataFolder folder, Store records, ContentStore content) implements AutoCloseable {

    /** Content lies in folders that are named by the first two digits of capsule ids. */
    static final String CONTENT_FOLDERS = "[0-9a-f][0-9a-f]";

    /** @throws OperatorError with one sentence when the folder is locked, open to others, or cannot be written */
    public static StateStorage open(Path path) {
        DataFolder folder = DataFolder.openUnchanged(path);
        try {
            ContentStore content = ContentStore.open(path.resolve("content"));
            return new StateStorage(folder, folder.store("state.db"), content);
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
        if (!records.page(Tables.MANIFEST, new byte[0], 1).isEmpty()) {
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

    /** Gives the core everything back; answers with how many entries were damaged and left out. */
    public int restore(StateCore core) {
        records.lastDamage().ifPresent(damage -> IndexRepair.after(damage, records));
        List<String> refused = new ArrayList<>();
        for (String table : Tables.RESTORED) {
            records.scan(table, (key, value) -> {
                String reason = core.restore(table, key, value);
                if (!reason.isEmpty()) {
                    refused.add(reason);
                }
            });
        }
        return refused.size();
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
