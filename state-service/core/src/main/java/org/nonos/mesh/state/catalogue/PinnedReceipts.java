package org.nonos.mesh.state.catalogue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Lists, for each capsule, the receipts that do not simply end when they expire: those that settle a proof that its manifest requires, and
 * those that are kept outside the tree. A row holds {@code id 32 | expiry i64 | kind u8 | settles u8} for each.
 */
final class PinnedReceipts {

    private static final int PIN_BYTES = Bytes32.LENGTH + Long.BYTES + 2;
    private static final int MAX_CACHED = 256;

    record Pin(RecordKey key, int kind, boolean settles) {}

    private final RowTables rows;
    private final Map<Bytes32, List<Pin>> cache = new BoundedMap<>(MAX_CACHED);

    PinnedReceipts(RowTables rows) {
        this.rows = rows;
    }

    List<Pin> of(Bytes32 capsuleId) {
        return cache.computeIfAbsent(
                capsuleId,
                id -> rows.get(CatalogueTables.PINNED, id.toArray())
                        .map(row -> decode(id, row))
                        .orElse(List.of()));
    }

    private static List<Pin> decode(Bytes32 capsuleId, byte[] row) {
        return IntStream.iterate(0, at -> at < row.length, at -> at + PIN_BYTES)
                .mapToObj(at -> new Pin(
                        new RecordKey(capsuleId, RecordKey.longAt(row, at + Bytes32.LENGTH), RecordKey.idAt(row, at)),
                        row[at + PIN_BYTES - 2] & 0xff,
                        row[at + PIN_BYTES - 1] == 1))
                .toList();
    }

    Optional<Pin> find(RecordKey key) {
        return of(key.group()).stream().filter(pin -> pin.key().equals(key)).findFirst();
    }

    boolean settles(RecordKey key) {
        return find(key).filter(Pin::settles).isPresent();
    }

    boolean isSettled(Bytes32 capsuleId, int kind) {
        return of(capsuleId).stream().anyMatch(pin -> pin.settles() && pin.kind() == kind);
    }

    void put(Pin pin) {
        if (!of(pin.key().group()).contains(pin)) {
            write(
                    pin.key().group(),
                    Stream.concat(others(pin.key()), Stream.of(pin)).toList());
        }
    }

    void remove(RecordKey key) {
        if (find(key).isPresent()) {
            write(key.group(), others(key).toList());
        }
    }

    private Stream<Pin> others(RecordKey key) {
        return of(key.group()).stream().filter(pin -> !pin.key().equals(key));
    }

    private void write(Bytes32 capsuleId, List<Pin> pins) {
        cache.put(capsuleId, pins);
        if (pins.isEmpty()) {
            rows.delete(CatalogueTables.PINNED, capsuleId.toArray());
            return;
        }
        ByteWriter row = new ByteWriter(pins.size() * PIN_BYTES);
        pins.forEach(pin -> row.bytes32(pin.key().id())
                .i64(pin.key().cycle())
                .u8(pin.kind())
                .u8(pin.settles() ? 1 : 0));
        rows.put(CatalogueTables.PINNED, capsuleId.toArray(), row.toArray());
    }
}
