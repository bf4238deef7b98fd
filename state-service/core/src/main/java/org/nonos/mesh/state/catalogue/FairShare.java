package org.nonos.mesh.state.catalogue;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Decides which record is evicted from a full table: the earliest record of the group that has most. What stays follows from the records
 * alone, in whatever order they came. It is what lies foremost when each group's records are counted from its last one, so a further record
 * never brings back one that was evicted.
 *
 * <p>An established group loses a record only when no stranger has one left. Keys are free, so the
 * groups lie in the store like their records. Only the established ones are in memory.
 */
final class FairShare {

    private record Group(Bytes32 name, int size) {}

    private final RowTables rows;
    private final KeyTable members;
    private final String sizes;
    private final String bySize;
    private final String reserved;
    private final Set<Bytes32> established = new HashSet<>();
    private final TreeSet<Group> establishedBySize =
            new TreeSet<>(Comparator.comparingInt(Group::size).thenComparing(Group::name));

    /** These groups were established before the last start, and have not been reported since. */
    private final Set<Bytes32> unconfirmed = new HashSet<>();

    FairShare(RowTables rows, String table) {
        List<String> tables = tables(table);
        this.rows = rows;
        this.members = new KeyTable(rows, table);
        this.sizes = tables.get(1);
        this.bySize = tables.get(2);
        this.reserved = tables.get(3);
        for (Write row : rows.all(reserved).toList()) {
            Bytes32 group = RecordKey.lastId(row.key());
            established.add(group);
            unconfirmed.add(group);
            establishedBySize.add(new Group(group, sizeOf(group)));
        }
    }

    /** Names the tables of the records, the groups' sizes, the strangers by size, and the established groups. */
    static List<String> tables(String table) {
        return List.of(table, table + "_size", table + "_by_size", table + "_reserved");
    }

    /** Returns false if the record was there already. */
    boolean add(RecordKey record) {
        boolean added = members.add(record.byGroup());
        if (added) {
            resize(record.group(), 1);
        }
        return added;
    }

    boolean remove(RecordKey record) {
        boolean removed = members.remove(record.byGroup());
        if (removed) {
            resize(record.group(), -1);
        }
        return removed;
    }

    private void resize(Bytes32 group, int more) {
        int before = sizeOf(group);
        unrank(group, before);
        rank(group, before + more);
        StoredCount.write(rows, sizes, group.toArray(), before + more);
    }

    void setEstablished(Bytes32 group, boolean isEstablished) {
        if (isEstablished) {
            unconfirmed.remove(group);
        }
        if (isEstablished != established.contains(group) && !unconfirmed.contains(group)) {
            int size = sizeOf(group);
            unrank(group, size);
            if (isEstablished) {
                established.add(group);
            } else {
                established.remove(group);
            }
            rank(group, size);
        }
    }

    /** Ends the protection that groups have kept over a restart, while trust and verified addresses were not known yet. */
    void forgetUnconfirmed() {
        List<Bytes32> groups = List.copyOf(unconfirmed);
        unconfirmed.clear();
        groups.forEach(group -> setEstablished(group, false));
    }

    private void rank(Bytes32 group, int size) {
        if (size > 0 && established.contains(group)) {
            establishedBySize.add(new Group(group, size));
            rows.put(reserved, group.toArray());
        } else if (size > 0) {
            rows.put(bySize, RecordKey.largestFirst(size, group));
        }
    }

    private void unrank(Bytes32 group, int size) {
        if (size > 0 && established.contains(group)) {
            establishedBySize.remove(new Group(group, size));
            rows.delete(reserved, group.toArray());
        } else if (size > 0) {
            rows.delete(bySize, RecordKey.largestFirst(size, group));
        }
    }

    int sizeOf(Bytes32 group) {
        return StoredCount.read(rows, sizes, group.toArray());
    }

    /** Returns the group's records, the earliest first. */
    Stream<RecordKey> of(Bytes32 group) {
        return members.under(group.toArray()).map(RecordKey::ofGroupKey);
    }

    /** Returns the record that is evicted next. */
    Optional<RecordKey> next() {
        Stream<Bytes32> largest = Stream.concat(
                rows.all(bySize).map(row -> RecordKey.groupOfLargestFirst(row.key())),
                establishedBySize.descendingSet().stream().map(Group::name));
        return largest.flatMap(group -> of(group).findFirst().stream()).findFirst();
    }

    int size() {
        return members.size();
    }
}
