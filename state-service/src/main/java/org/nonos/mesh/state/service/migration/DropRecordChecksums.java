package org.nonos.mesh.state.service.migration;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.catalogue.CatalogueTables;

/**
 * Release 0.7.0 ended the values of six tables with a CRC-32C of key and value. The store now checks all rows itself. The rows move into
 * tables with new names, so that a repeated step cannot take a converted row for a damaged one.
 */
record DropRecordChecksums() implements Migration<Store> {

    private static final Map<String, String> NEW_NAMES = Map.of(
            "manifests", "known_manifests",
            "receipts", "known_receipts",
            "holders", "known_holders",
            "manifest_tree", "manifest_pages",
            "receipt_tree", "receipt_pages",
            "pinned_receipt", "receipt_pins");

    @Override
    public int format() {
        return 20;
    }

    @Override
    public void apply(Store store) {
        NEW_NAMES.forEach((old, table) -> store.drain(old, row -> List.of(converted(table, row))));
    }

    /** A damaged row is left out, and the indexes that name it are then rebuilt. */
    private static Write converted(String table, Store.Entry row) {
        int length = row.value().length - Integer.BYTES;
        if (length < 0) {
            return CatalogueTables.rebuildWanted();
        }
        CRC32C crc = new CRC32C();
        crc.update(row.key());
        crc.update(row.value(), 0, length);
        return (int) crc.getValue() == ByteBuffer.wrap(row.value()).getInt(length)
                ? Write.put(table, row.key(), Arrays.copyOf(row.value(), length))
                : CatalogueTables.rebuildWanted();
    }
}
