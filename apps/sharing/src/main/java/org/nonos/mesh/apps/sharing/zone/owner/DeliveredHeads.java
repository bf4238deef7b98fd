package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Remembers, for each owned zone, the last head that another node was seen to have. This node's own directory does not
 * count, because it stores every head even while the node is cut off.
 */
public final class DeliveredHeads {
    /**
     * A head that another node has.
     *
     * @param expiresAtMillis until when readers can use that head if this node sends no other
     * @param labelled whether that head has any labels
     */
    public record Delivered(ZoneVersion version, long expiresAtMillis, boolean labelled) {}

    private static final RowFormat<Delivered> FORMAT = new RowFormat<>(
            (it, out) -> out.u63(it.version().epoch())
                    .u63(it.version().revision())
                    .u63(it.expiresAtMillis())
                    .u8(it.labelled() ? 1 : 0),
            in -> new Delivered(new ZoneVersion(in.u63(), in.u63()), in.u63(), in.u8() != 0));

    private final NodeId self;
    private final RowTable<Delivered> table;

    public DeliveredHeads(NodeId self, RowTable.Source tables) {
        this.self = self;
        this.table = tables.open("delivered", FORMAT);
    }

    Optional<Delivered> of(Bytes32 zone) {
        return table.get(zone);
    }

    /** Records that these nodes have the zone's published head, unless this node is the only one among them. */
    void storedBy(OwnedZone zone, Collection<NodeId> nodes) {
        if (nodes.stream().anyMatch(it -> !it.equals(self))) {
            record(zone, zone.published());
        }
    }

    /** Records that another node has this head of the zone. */
    synchronized void record(OwnedZone zone, ZoneHead head) {
        Delivered next = new Delivered(
                head.version(),
                head.expiresAtMillis(),
                !zone.contentOf(head).labels().isEmpty());
        Optional<Delivered> before = of(zone.hash());
        if (before.filter(it -> it.equals(next) || it.version().compareTo(next.version()) > 0)
                .isEmpty()) {
            try {
                table.put(zone.hash(), next);
            } catch (ZoneFailure e) {
                // A full disk must not stop a visit. The head counts as undelivered, so a later visit records it.
            }
        }
    }

    void remove(Bytes32 zone) {
        table.remove(zone);
    }
}
