package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.HeadSettings;

/**
 * The zones that a full visit has found in order, and that need only spot checks while nothing changes. Durable and by the time of
 * day, since a laptop restarts and sleeps.
 */
public final class SettledZones {
    private static final long CHECK_MILLIS = Intervals.DAY;
    private static final int METERED_FACTOR = 3;
    private static final int CHECKS_PER_FULL_VISIT = 30;

    /**
     * @param state hash of what the visit relied on
     * @param checksLeft until the next full visit
     * @param absent invited mirrors that did not answer
     */
    record Row(Bytes32 state, long dueMillis, int checksLeft, int directories, List<NodeId> absent) {}

    private static final RowFormat<Row> FORMAT = new RowFormat<>(
            (it, out) -> Fields.writeList(
                    out.bytes32(it.state())
                            .u63(it.dueMillis())
                            .u8(it.checksLeft())
                            .u8(it.directories()),
                    it.absent(),
                    node -> out.bytes32(node.key())),
            in -> new Row(
                    in.bytes32(),
                    in.u63(),
                    in.u8(),
                    in.u8(),
                    Fields.readList(in, HeadSettings.MAX_MIRRORS, () -> new NodeId(in.bytes32()))));

    private final ZoneContext context;
    private final TicketTable tickets;
    private final RowTable<Row> table;
    private final long checkMillis;

    /** The folder may have been restored from a backup, so a start brings a check forward, unless the connection is metered. */
    private final Set<Bytes32> unchecked = ConcurrentHashMap.newKeySet();

    public SettledZones(ZoneContext context, TicketTable tickets, RowTable.Source tables, boolean metered) {
        this.context = context;
        this.tickets = tickets;
        this.table = tables.open("settled", FORMAT);
        this.checkMillis = CHECK_MILLIS * (metered ? METERED_FACTOR : 1);
        if (!metered) {
            unchecked.addAll(table.keys());
        }
    }

    /** Empty once the zone's head, holders or tickets have changed. */
    Optional<Row> find(OwnedZone zone) {
        return table.get(zone.hash()).filter(it -> it.state().equals(stateOf(zone)));
    }

    /** Returns whether a spot check is due, which it also is if the clock has been set back. */
    boolean isDue(Bytes32 zone) {
        long leftMillis = table.get(zone).map(Row::dueMillis).orElse(0L) - context.nowMillis();
        return leftMillis <= 0 || leftMillis > checkMillis || unchecked.contains(zone);
    }

    void settle(OwnedZone zone, int directories, List<NodeId> absent) {
        put(zone, CHECKS_PER_FULL_VISIT, directories, absent);
    }

    void passed(OwnedZone zone, Row row) {
        put(zone, row.checksLeft() - 1, row.directories(), row.absent());
    }

    private void put(OwnedZone zone, int checksLeft, int directories, List<NodeId> absent) {
        table.put(
                zone.hash(),
                new Row(
                        stateOf(zone),
                        context.nowMillis() + context.jitter(checkMillis),
                        checksLeft,
                        directories,
                        absent));
        unchecked.remove(zone.hash());
    }

    void remove(Bytes32 zone) {
        table.remove(zone);
        unchecked.remove(zone);
    }

    private Bytes32 stateOf(OwnedZone zone) {
        ByteWriter state = new ByteWriter().bytes32(zone.head().hash());
        Fields.writeList(state, zone.holders(), it -> state.bytes32(it.key()));
        tickets.invitedFor(zone.hash()).forEach(it -> state.bytes32(it.key()).var(tickets.secretFor(it)));
        return Hashes.sha256(state.toArray());
    }
}
