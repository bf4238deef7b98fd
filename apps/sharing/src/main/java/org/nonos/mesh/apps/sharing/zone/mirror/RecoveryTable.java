package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** What an invited mirror keeps so that an owner can get a zone back after a loss or a theft. {@link MirrorStore} guards it. */
final class RecoveryTable {
    private static final Row NONE = new Row(0, new byte[0], List.of());
    private static final RowFormat<Row> FORMAT = new RowFormat<>(
            (it, out) -> Fields.writeRecords(out.u32(it.epoch()).var(it.sealed()), it.withdrawn(), ZoneHead::encode),
            in -> new Row(
                    in.u32(),
                    in.var(RowFormat.MAX_LENGTH),
                    Fields.readRecords(in, 1, ZoneHead.BYTES, ZoneHead::decodeStored)));

    /** @param withdrawn the head that a withdrawal has replaced, if any */
    private record Row(long epoch, byte[] sealed, List<ZoneHead> withdrawn) {}

    private final RowTable<Row> table;

    RecoveryTable(RowTable.Source tables) {
        this.table = tables.open("recovery", FORMAT);
    }

    /** The first key of an epoch stays, so that a thief of the ticket cannot spoil it. */
    void putKey(ZoneHead head, byte[] sealed) {
        Row old = rowOf(head);
        if (head.version().epoch() > old.epoch()) {
            table.put(head.zone().hash(), new Row(head.version().epoch(), sealed, List.of()));
        }
    }

    void putWithdrawn(ZoneHead last) {
        Row old = rowOf(last);
        table.put(last.zone().hash(), new Row(old.epoch(), old.sealed(), List.of(last)));
    }

    Optional<ZoneReply> answer(ZoneHead head) {
        Row row = rowOf(head);
        return (head.isWithdrawn() ? row.withdrawn().stream().findFirst() : Optional.of(head))
                .map(it -> new ZoneReply.Key(it, row.sealed()));
    }

    private Row rowOf(ZoneHead head) {
        return table.get(head.zone().hash()).orElse(NONE);
    }

    Stream<Bytes32> zonesAfter(Bytes32 zone) {
        return table.keys().stream().filter(it -> it.compareTo(zone) > 0).sorted();
    }

    void remove(Bytes32 zone) {
        table.remove(zone);
    }
}
