package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;

/** Orders the public capsules by time, the newest first: all of them, those of each publisher, and those of each name. Patches are left out. */
record CapsuleIndex(RowTables rows, ProofCycles cycles) {

    static final int POSITION_BYTES = Long.BYTES + Bytes32.LENGTH;

    /** Keeps the start of any cycle within a long. */
    private static final long MAX_CYCLE = 1L << 36;

    /**
     * One row of an index.
     *
     * @param matches is false for a row that a second filter excludes
     */
    record Entry(byte[] position, boolean matches) {

        Bytes32 capsuleId() {
            return RecordKey.lastId(position);
        }
    }

    /**
     * Returns the time by which a capsule is ordered: its arrival here, but at the latest the end of the cycle that its manifest names. Two
     * publications of one cycle thus keep the order in which gossip brought them, and a cycle in the future gains a publisher nothing.
     */
    long listedAtMillis(StoredManifest stored) {
        long cycle = Math.min(stored.manifest().description().publishedCycle(), MAX_CYCLE);
        long endMillis = cycles.startMillis(cycle + 1) - 1;
        return stored.storedAtMillis() > 0 ? Math.min(stored.storedAtMillis(), endMillis) : endMillis;
    }

    /** Returns {@code inverted time i64 | capsule id}, which sorts the newest first. */
    static byte[] position(long listedAtMillis, Bytes32 capsuleId) {
        return RecordKey.numbered(~listedAtMillis, capsuleId);
    }

    byte[] position(StoredManifest stored) {
        return position(listedAtMillis(stored), stored.manifest().capsuleId());
    }

    void add(Manifest manifest, long listedAtMillis) {
        rowsOf(manifest, listedAtMillis).forEach(rows::write);
    }

    void remove(Manifest manifest, long listedAtMillis) {
        rowsOf(manifest, listedAtMillis).forEach(row -> rows.delete(row.table(), row.key()));
    }

    private static List<Write> rowsOf(Manifest manifest, long listedAtMillis) {
        if (PatchName.isPatch(manifest)) {
            return List.of();
        }
        byte[] position = position(listedAtMillis, manifest.capsuleId());
        byte[] publisher = manifest.description().publisher().toArray();
        byte[] name = nameKey(manifest.description().name());
        return List.of(
                Write.put(CatalogueTables.BY_TIME, position, new byte[0]),
                Write.put(CatalogueTables.BY_PUBLISHER, joined(publisher, position), name),
                Write.put(CatalogueTables.BY_NAME, joined(name, position), publisher));
    }

    /** Each of these lists continues after a position, which is empty at the beginning. */
    Stream<Entry> all(byte[] after) {
        return entries(CatalogueTables.BY_TIME, new byte[0], after, Optional.empty());
    }

    Stream<Entry> ofPublisher(NodeId publisher, Optional<String> name, byte[] after) {
        return entries(CatalogueTables.BY_PUBLISHER, publisher.toArray(), after, name.map(CapsuleIndex::nameKey));
    }

    Stream<Entry> ofName(String name, Optional<NodeId> publisher, byte[] after) {
        return entries(CatalogueTables.BY_NAME, nameKey(name), after, publisher.map(NodeId::toArray));
    }

    private Stream<Entry> entries(String table, byte[] prefix, byte[] after, Optional<byte[]> value) {
        return rows.under(table, prefix, joined(prefix, after))
                .map(row -> new Entry(
                        Arrays.copyOfRange(row.key(), prefix.length, row.key().length),
                        value.isEmpty() || Arrays.equals(value.get(), row.value())));
    }

    /** Returns the capsules whose names begin so, in the order of their names, after this one. */
    Stream<Bytes32> namedLike(String prefix, Optional<StoredManifest> after) {
        byte[] start = prefix.getBytes(StandardCharsets.UTF_8);
        byte[] afterKey = after.map(
                        last -> joined(nameKey(last.manifest().description().name()), position(last)))
                .orElse(start);
        return rows.under(CatalogueTables.BY_NAME, start, afterKey).map(row -> RecordKey.lastId(row.key()));
    }

    /** No name contains a zero byte, so none of these keys begins with another. */
    private static byte[] nameKey(String name) {
        return (name + '\0').getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
