package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The published heads that have superseded what this mirror stores, so that it does not pass an old version off as the current one.
 * A stored zone has at most one, which counts against no quota. {@link MirrorStore} guards the changes.
 */
final class NewerHeads {
    private static final RowFormat<Row> FORMAT = new RowFormat<>(
            (it, out) -> out.bytes(it.head().encode()).u63(it.sinceMillis()),
            in -> new Row(RowFormat.readHead(in), in.u63()));

    /** @param sinceMillis when the mirror first learned that its version is superseded */
    private record Row(ZoneHead head, long sinceMillis) {
        /** Those who were reading the stored version have a day to finish. */
        boolean isPastGrace(long nowMillis) {
            return nowMillis > sinceMillis + Intervals.DAY;
        }
    }

    private final ZoneContext context;
    private final RowTable<Row> table;

    NewerHeads(ZoneContext context, RowTable.Source tables) {
        this.context = context;
        this.table = tables.open("newer-heads", FORMAT);
    }

    Optional<ZoneHead> find(Bytes32 zone) {
        return row(zone).map(Row::head);
    }

    /** Records a published head, unless the mirror stores that version or knows a higher one. */
    void learn(ZoneHead head, MirroredZone stored) {
        Bytes32 zone = head.zone().hash();
        Optional<Row> old = row(zone);
        if (supersedes(head, stored)
                && old.filter(it -> it.head().compareTo(head) >= 0).isEmpty()) {
            table.put(zone, new Row(head, old.map(Row::sinceMillis).orElseGet(context::nowMillis)));
        }
    }

    /** Forgets the zone's newer head if the mirror has caught up with it, or has forgotten the zone. */
    void review(Bytes32 zone, Optional<MirroredZone> stored) {
        if (table.keys().contains(zone)
                && stored.flatMap(it -> table.get(zone).filter(row -> supersedes(row.head(), it)))
                        .isEmpty()) {
            table.remove(zone);
        }
    }

    /** Reviews every zone, since a crash may have come between a zone's change and its review. */
    void reviewAll(RowTable<MirroredZone> zones) {
        table.keys().forEach(zone -> review(zone, zones.get(zone)));
    }

    /** Whether only superseded versions list this pack, and their day of grace is over. */
    boolean withholds(Bytes32 zone, Bytes32 pack) {
        return row(zone)
                .filter(it -> it.isPastGrace(context.nowMillis())
                        && !it.head().packs().contains(pack))
                .isPresent();
    }

    /** Whether the day of grace is over by a clock that peers have confirmed, as a deletion requires. */
    boolean allowsDeletion(Bytes32 zone) {
        return row(zone).filter(it -> it.isPastGrace(context.confirmedMillis())).isPresent();
    }

    private Optional<Row> row(Bytes32 zone) {
        return table.keys().contains(zone)
                ? table.get(zone).filter(it -> !context.isMisdated(it.head()))
                : Optional.empty();
    }

    /** A mere renewal of the stored version does not supersede it. */
    private static boolean supersedes(ZoneHead head, MirroredZone stored) {
        return stored.head()
                .map(held -> head.compareTo(held) > 0
                        && !(head.version().equals(held.version())
                                && head.packs().equals(held.packs())))
                .orElse(true);
    }
}
