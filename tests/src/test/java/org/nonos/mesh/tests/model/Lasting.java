package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The owner's settings, keys and history before a command. A command that is cancelled or refused must leave them as they are.
 * Three things may happen meanwhile all the same: a lookup brings a head that another node had already, upkeep signs the same
 * content and settings again, and old versions leave the history.
 */
final class Lasting {
    /** These tables also hold what lookups and visits learn, so their lasting parts are compared field by field. */
    private static final Set<String> LEARNING_TABLES = Set.of("owned", "notes");

    /** What a head says apart from its number, its date and its mirrors. A withdrawal has no settings. */
    private record Settings(Optional<ZoneContent> content, long lifetimeMillis, int copies) {
        static Settings of(ZoneHead head, ZoneAddress address) {
            return head.isWithdrawn()
                    ? new Settings(Optional.empty(), 0, 0)
                    : new Settings(
                            head.open(address).asOptional(),
                            head.expiresAtMillis() - head.signedAtMillis(),
                            head.copies());
        }
    }

    /** @param heads the zone's own head, and those that other nodes show */
    private record Zone(OwnedZone row, String title, List<ZoneHistory.Version> history, List<ZoneHead> heads) {}

    private final VirtualNode node;
    private final Map<Path, ByteBuffer> rows;
    private final Map<Bytes32, Zone> zones = new HashMap<>();

    Lasting(VirtualNode node, List<VirtualNode> others) throws IOException {
        this.node = node;
        this.rows = rows();
        OwnerStore store = node.roles.owned();
        for (Bytes32 hash : store.listed()) {
            OwnedZone row = store.latest(hash).orElseThrow();
            List<ZoneHead> heads = new ArrayList<>(List.of(row.head()));
            others.forEach(other -> Mirror.shownBy(other, row.address().id()).ifPresent(heads::add));
            zones.put(
                    hash,
                    new Zone(row, store.notesOf(hash).title(), store.history().of(hash), heads));
        }
    }

    /** Reads the files of all other tables: root keys, recovery secrets, sources, routes, tickets, web links and staged shares. */
    private Map<Path, ByteBuffer> rows() throws IOException {
        Path keys = node.folder().resolve("zone-keys");
        Map<Path, ByteBuffer> found = new HashMap<>();
        try (Stream<Path> all = Files.walk(keys)) {
            for (Path file :
                    all.filter(Files::isRegularFile).map(keys::relativize).toList()) {
                // A row's second copy lies in a folder of the same name as its table.
                if (!LEARNING_TABLES.contains(
                        file.getName(file.getNameCount() - 2).toString())) {
                    found.put(file, ByteBuffer.wrap(Files.readAllBytes(keys.resolve(file))));
                }
            }
        }
        return found;
    }

    void requireUnchanged(long nowMillis) throws IOException {
        OwnerStore store = node.roles.owned();
        assertThat(store.listed()).as("a failed command made a zone").isSubsetOf(zones.keySet());
        Map<Path, ByteBuffer> expected = new HashMap<>(rows);
        Map<Path, ByteBuffer> actual = rows();
        zones.forEach((hash, before) -> {
            if (before.row().name().isEmpty() && store.find(hash).isEmpty()) {
                // Upkeep forgets a withdrawn zone that has given its name up, and deletes its rows.
                expected.keySet()
                        .removeIf(file ->
                                !actual.containsKey(file) && file.toString().contains(hash.hex()));
            } else {
                requireUnchanged(before, store.require(hash), nowMillis);
            }
        });
        assertThat(actual).as("a failed command changed a setting or a key").isEqualTo(expected);
    }

    private void requireUnchanged(Zone before, OwnedZone after, long nowMillis) {
        assertThat(after.name())
                .as("a failed command changed the name")
                .isEqualTo(before.row().name());
        assertThat(after.keyBytes())
                .as("a failed command changed the key")
                .isEqualTo(before.row().keyBytes());
        assertThat(node.roles.owned().notesOf(after.hash()).title())
                .as("a failed command changed the title")
                .isEqualTo(before.title());
        assertThat(Settings.of(after.head(), after.address()))
                .as("a failed command signed other files, another lifetime or other copies")
                .isIn(before.heads().stream()
                        .map(it -> Settings.of(it, after.address()))
                        .toList());
        if (!after.head().isWithdrawn()) {
            // A zone counts as written elsewhere while its head has other content than this.
            assertThat(after.written().content())
                    .as("a failed command changed what was written here")
                    .isEqualTo(before.row().written().content());
            requireSameHistory(before, after, nowMillis);
        }
    }

    /** A node whose history was lost may enter the files that it has written last. */
    private void requireSameHistory(Zone before, OwnedZone after, long nowMillis) {
        List<Snapshot> allowed =
                new ArrayList<>(after.written().content().files().stream().toList());
        before.history().forEach(it -> allowed.add(it.files()));
        List<Snapshot> young = before.history().stream()
                .filter(it -> it.replacedAtMillis() == 0 || nowMillis < it.replacedAtMillis() + ZoneHistory.KEPT_MILLIS)
                .map(ZoneHistory.Version::files)
                .toList();
        assertThat(node.roles.owned().history().of(after.hash()).stream()
                        .map(ZoneHistory.Version::files)
                        .toList())
                .as("a failed command changed the history")
                .isSubsetOf(allowed)
                .containsAll(young);
    }
}
