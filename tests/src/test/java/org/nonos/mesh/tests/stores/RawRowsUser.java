package org.nonos.mesh.tests.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.nonos.mesh.protocol.core.Write;

/** Writes and deletes rows of all sizes in three tables, as a table that does not exist yet might. */
final class RawRowsUser extends StoreUser {
    private static final List<String> TABLES = List.of("events", "records", DECISION);
    private static final int KEYS = 400;
    private static final HexFormat HEX = HexFormat.of();

    RawRowsUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return "rows.db";
    }

    @Override
    void begin() {}

    @Override
    void work() {
        Random random = device.random;
        List<Write> writes = new ArrayList<>();
        for (int count = 1 + random.nextInt(60); count > 0; count--) {
            String table = TABLES.get(random.nextInt(TABLES.size()));
            byte[] value = new byte[random.nextInt(random.nextInt(10) == 0 ? 12_000 : 300)];
            random.nextBytes(value);
            writes.add(
                    random.nextInt(4) == 0 ? Write.delete(table, randomKey()) : Write.put(table, randomKey(), value));
        }
        store.commit(writes);
        for (Write write : writes) {
            if (write.value() == null) {
                ledger.remove(nameOf(write.table(), write.key()));
            } else {
                acknowledge(nameOf(write.table(), write.key()), HEX.formatHex(write.value()));
            }
        }
    }

    private byte[] randomKey() {
        return Integer.toString(device.random.nextInt(KEYS)).getBytes(UTF_8);
    }

    private static String nameOf(String table, byte[] key) {
        return table + " " + HEX.formatHex(key);
    }

    /** Searches come first, because a scan would have the store mended before they meet the damage. */
    @Override
    Map<String, String> facts() {
        for (int search = 0; search < 30; search++) {
            String table = TABLES.get(search % TABLES.size());
            byte[] key = randomKey();
            store.get(table, key).ifPresent(value -> requireKnown(table, key, value));
            store.page(table, key, 10).forEach(row -> requireKnown(table, row.key(), row.value()));
        }
        Map<String, String> found = new TreeMap<>();
        for (String table : TABLES) {
            store.scan(table, (key, value) -> found.put(nameOf(table, key), HEX.formatHex(value)));
        }
        return found;
    }

    private void requireKnown(String table, byte[] key, byte[] value) {
        assertThat(everAcknowledged.contains(Map.entry(nameOf(table, key), HEX.formatHex(value))))
                .as("%s was written so", nameOf(table, key))
                .isTrue();
    }
}
