package org.nonos.mesh.tests.stores;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.nonos.mesh.kit.store.FileDamage;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;

/** Is the code that owns one of a node's stores. What that code has acknowledged are <em>facts</em>, each with a name and a value. */
abstract class StoreUser {
    /** The operator's decisions have names that begin so. No fault may lose one. */
    static final String DECISION = "denied";

    final Device device;
    final Map<String, String> ledger = new TreeMap<>();
    final Set<Map.Entry<String, String>> everAcknowledged = new HashSet<>();
    Store store;

    StoreUser(Device device) {
        this.device = device;
    }

    /** Returns the name of the store's file. */
    abstract String file();

    /** Starts from what the open store has. */
    abstract void begin();

    /** Does some random work, and records what was acknowledged. */
    abstract void work();

    /** Returns the facts as a reader gets them now. */
    abstract Map<String, String> facts();

    /** Does the periodic work, which includes all expiry. */
    void tick() {}

    /** Checks what this store promises beyond all others, once it has started after a fault. */
    void check(boolean damaged) {}

    void open(Path folder) {
        store = SqliteStore.openMending(folder.resolve(file()), Set.of(DECISION));
    }

    void close() {
        store.close();
    }

    /** Returns something that changes whenever the store reports new damage. */
    Object damage() {
        return store.lastDamage().map(it -> it.setAside().getFileName() + ": " + it.loss());
    }

    /** Makes the store refuse to grow until it is opened again, and returns false if that cannot be done. */
    boolean fillDisk() {
        FileDamage.fillDisk((SqliteStore) store);
        return true;
    }

    /** SQLite maps the index of its log into memory and trusts it, and makes it anew at each start. */
    boolean mayDamage(Path file) {
        return file.toString().matches(".*\\.db(-copy)?(-wal|-commits)?");
    }

    final void acknowledge(String name, String value) {
        ledger.put(name, value);
        everAcknowledged.add(Map.entry(name, value));
    }

    final List<Write> rows(List<String> tables) {
        return tables.stream()
                .flatMap(table -> store.after(table, new byte[0], Integer.MAX_VALUE).stream())
                .toList();
    }
}
