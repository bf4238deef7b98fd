package org.nonos.mesh.apps.sharing.service.zone.migration;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Adds the last two fields to the row of an owned zone. Release 0.2.0 did not store which head the mirrors have, and releases up to 0.3.0
 * did not store which mirrors may hold a version.
 */
record CompleteOwnedZones() implements TableMigration {

    private static final int MAX = RowFormat.MAX_LENGTH;

    @Override
    public int format() {
        return 12;
    }

    @Override
    public void convert(KeyTables tables) {
        KeyTables.rewrite(tables.open("owned"), CompleteOwnedZones::completed);
    }

    private static Optional<byte[]> completed(byte[] row) {
        ByteReader in = new ByteReader(row);
        ZoneHead head = readUpToHolders(in);
        List<NodeId> holders = Fields.readList(in, MAX, () -> new NodeId(in.bytes32()));
        ByteWriter out = new ByteWriter().bytes(row);
        ZoneHead published = head;
        List<NodeId> possible = List.of();
        if (in.remaining() == 0) {
            // The holders of the last check have this very head, and no later content has been signed.
            List<ZoneHead> mirrored = holders.isEmpty() || head.packs().isEmpty() ? List.of() : List.of(head);
            Fields.writeList(out, mirrored, it -> out.bytes(it.encode()).u16(0));
            possible = holders;
        } else {
            published = Fields.readList(in, 1, () -> readMirroredHead(in)).stream()
                    .filter(it -> !it.version().equals(head.version()))
                    .findFirst()
                    .orElse(head);
            if (in.remaining() > 0) {
                return Optional.empty();
            }
        }
        // Nothing shows which mirrors have confirmed a withdrawal, so all of them are asked again.
        List<NodeId> mirrors = head.isWithdrawn()
                ? Stream.of(head.mirrors(), holders, published.mirrors())
                        .flatMap(List::stream)
                        .toList()
                : possible;
        long untilMillis = Math.max(head.expiresAtMillis(), published.expiresAtMillis());
        Fields.writeList(
                out,
                new LinkedHashSet<>(mirrors),
                it -> out.bytes32(it.key()).u63(untilMillis).u8(head.isWithdrawn() ? 1 : 0));
        return Optional.of(out.toArray());
    }

    /** Passes the name, the address, the key, the head and the written version, and returns the head. */
    private static ZoneHead readUpToHolders(ByteReader in) {
        in.text(MAX);
        in.text(MAX);
        in.var(MAX);
        ZoneHead head = RowFormat.readHead(in);
        in.var(MAX);
        in.bytes(Integer.BYTES + 3 * Long.BYTES);
        Fields.readList(in, MAX, in::bytes32);
        in.u63();
        return head;
    }

    private static ZoneHead readMirroredHead(ByteReader in) {
        ZoneHead head = RowFormat.readHead(in);
        Fields.readList(in, MAX, in::bytes32);
        return head;
    }
}
