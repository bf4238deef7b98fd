package org.nonos.mesh.tests.stores;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Writes the rows of zones, follows and labels, each of which is an encrypted file with a second copy. {@code SharingModelTest} gives zones wrong clocks. */
final class ZoneRowsUser extends StoreUser {
    private static final RowFormat<Bytes32> FORMAT =
            new RowFormat<>((value, out) -> out.bytes32(value), ByteReader::bytes32);

    private FileTables tables;
    private RowTable<Bytes32> table;
    private int damages;

    ZoneRowsUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return "zones";
    }

    @Override
    void open(Path folder) {
        tables = FileTables.irreplaceable(folder, new byte[32], new SecureRandom());
        table = tables.open(file(), FORMAT);
    }

    @Override
    void begin() {}

    @Override
    void close() {}

    @Override
    boolean fillDisk() {
        return false;
    }

    @Override
    boolean mayDamage(Path file) {
        return true;
    }

    /** Deletes the damaged rows, as the operator would, so that later damage is reported anew. */
    @Override
    Object damage() {
        List<Bytes32> unreadable =
                table.keys().stream().filter(key -> table.get(key).isEmpty()).toList();
        damages += tables.damagedFolders().size();
        unreadable.forEach(table::remove);
        return damages;
    }

    @Override
    void work() {
        Bytes32 key = device.randomId();
        Bytes32 value = device.randomId();
        table.put(key, value);
        acknowledge(DECISION + " " + key.hex(), value.hex());
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        table.keys()
                .forEach(key -> table.get(key).ifPresent(value -> found.put(DECISION + " " + key.hex(), value.hex())));
        return found;
    }
}
