package org.nonos.mesh.apps.sharing.service.zone.migration;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Gives migrations the rows in {@code zone-keys} as plain bytes, so that no step depends on the reader of a later format. */
public final class KeyTables {

    private static final RowFormat<byte[]> BYTES =
            new RowFormat<>((row, out) -> out.bytes(row), in -> in.bytes(in.remaining()));

    private final FileTables tables;

    public KeyTables(GatewayData data) {
        this.tables = ZoneDisk.keyTables(data.folder(), data.key().get(), new SecureRandom());
    }

    public RowTable<byte[]> open(String name) {
        return tables.open(name, BYTES);
    }

    public RowTable<byte[]> openConcealed(String name) {
        return tables.openConcealed(name, BYTES);
    }

    /**
     * Replaces rows one by one. A row that cannot be decrypted stays, and the node reports it later.
     *
     * @param conversion returns the new form of an old row, and nothing for any other row
     */
    public static void rewrite(RowTable<byte[]> table, Function<byte[], Optional<byte[]>> conversion) {
        for (Bytes32 key : List.copyOf(table.keys())) {
            table.get(key).flatMap(conversion).ifPresent(row -> table.put(key, row));
        }
    }
}
