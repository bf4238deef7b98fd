package org.nonos.mesh.tests.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.util.FileSystemUtils;

/** The last backup of the laptop, with what its user knew and had chosen at that time. A thief may have a copy. */
final class Backup {
    private static final RowFormat<Bytes32> SECRET = new RowFormat<>((it, out) -> out.bytes32(it), ByteReader::bytes32);

    private record Known(Set<Map<String, String>> intended, Set<Bytes32> purged) {}

    private final Laptop laptop;
    private final Jobs jobs;
    private final Path folder;
    private final Map<Told, Known> known = new HashMap<>();
    private Map<String, Remembered> names = Map.of();
    private Map<String, Jobs.Permit> permits = Map.of();
    private List<Bytes32> secrets = List.of();

    Backup(Laptop laptop, Jobs jobs, Path folder) {
        this.laptop = laptop;
        this.jobs = jobs;
        this.folder = folder;
    }

    void make() throws IOException {
        Folders.replace(folder, laptop.node.folder());
        laptop.links.forEach(it -> known.put(it, new Known(Set.copyOf(it.intended), Set.copyOf(it.purged))));
        names = Map.copyOf(laptop.names);
        permits = Map.copyOf(jobs.permits);
        secrets = laptop.node
                .storage
                .keys()
                .open("recovery-secrets", SECRET)
                .values()
                .toList();
        laptop.retiredSecrets = List.of();
    }

    /** A command has said that this backup does not open the zones that are made from now on. */
    void retire() {
        laptop.retiredSecrets = secrets;
    }

    /** @param keysOnly as from an identity export */
    void restore(boolean keysOnly) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        Folders.replace(laptop.node.folder(), folder);
        if (keysOnly) {
            FileSystemUtils.deleteRecursively(laptop.node.folder().resolve("zones"));
        }
        laptop.node.restart();
        laptop.retiredSecrets = List.of();
        laptop.names.clear();
        laptop.names.putAll(names);
        jobs.permits.clear();
        jobs.permits.putAll(permits);
        laptop.links.forEach(this::goBack);
    }

    private void goBack(Told told) {
        Known then = known.getOrDefault(told, new Known(Set.of(), told.purged));
        told.behind = told.availableUntilMillis > 0 && Collections.disjoint(told.possible, then.intended());
        // A backup that is older than a purge has the removed files and the key, and so it can publish them again.
        told.purged.retainAll(then.purged());
        told.purging.clear();
        told.withdrawing = false;
        told.doubtWeb();
    }
}
