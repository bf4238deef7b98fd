package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Optional;
import java.util.function.LongSupplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** Keeps the highest head of each zone that the operator has brought in a file. Lookups use it although no other node may have it. */
public final class CarriedHeads {

    /** For this long, the operator's bringing of a head stands for another node's confirmation, which a lone node cannot get. */
    public static final long CONFIRMED_MILLIS = Intervals.DAY;

    /**
     * @param receivedAtMillis is the time of day at which the operator last brought a file of this version
     * @param listed whether other nodes get the head
     */
    public record Carried(ZoneHead head, long receivedAtMillis, boolean listed) {}

    private static final RowFormat<Carried> FORMAT = new RowFormat<>(
            (it, out) ->
                    out.bytes(it.head().encode()).u63(it.receivedAtMillis()).u8(it.listed() ? 1 : 0),
            in -> new Carried(RowFormat.readHead(in), in.u63(), in.flag()));

    private final RowTable<Carried> table;
    private final LongSupplier wallClock;

    /** The caller limits the number of zones. */
    public CarriedHeads(RowTable.Source tables, LongSupplier wallClock) {
        this.wallClock = wallClock;
        this.table = tables.openConcealed("carried-heads", FORMAT);
    }

    public Optional<Carried> find(Bytes32 zone) {
        return table.get(zone);
    }

    /** Returns the head that other nodes may get. */
    public Optional<ZoneHead> listed(Bytes32 zone) {
        return find(zone).filter(Carried::listed).map(Carried::head);
    }

    /** Returns whether the operator has brought this head at most this long ago. */
    public boolean wasReceivedWithin(ZoneHead head, long millis) {
        return find(head.zone().hash())
                .filter(it -> it.head().equals(head) && wallClock.getAsLong() - it.receivedAtMillis() <= millis)
                .isPresent();
    }

    public void put(Carried carried) {
        table.put(carried.head().zone().hash(), carried);
    }

    public void remove(Bytes32 zone) {
        find(zone).ifPresent(_ -> table.remove(zone));
    }
}
