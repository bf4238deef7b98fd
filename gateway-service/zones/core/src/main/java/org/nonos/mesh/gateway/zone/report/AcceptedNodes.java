package org.nonos.mesh.gateway.zone.report;

import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.message.Fields;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.gateway.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Stores, for each label, the nodes whose reports count. Without a list, the reports of every holder of the link count. */
public final class AcceptedNodes {

    private static final int MAX_NODES = ReportStore.MAX_PER_TOPIC;
    private static final int MAX_LABELS = 1_024;

    private final RowTable<List<NodeId>> rows;

    AcceptedNodes(RowTable.Source tables) {
        this.rows = tables.openConcealed(
                "accepted-nodes",
                new RowFormat<List<NodeId>>(
                        (row, out) -> Fields.writeList(out, row, it -> out.bytes32(it.key())),
                        in -> Fields.readList(in, MAX_NODES, () -> new NodeId(in.bytes32()))));
    }

    public List<NodeId> of(ReportedLabel target) {
        return rows.get(target.key().topic().hash()).orElse(List.of());
    }

    /** Changes the list, and returns it. Removing its last node would let every stranger count, so only {@link #clear} ends a list. */
    public synchronized List<NodeId> change(ReportedLabel target, List<NodeId> added, List<NodeId> removed) {
        Bytes32 key = target.key().topic().hash();
        List<NodeId> nodes = Stream.concat(of(target).stream(), added.stream())
                .distinct()
                .filter(it -> !removed.contains(it))
                .toList();
        if (nodes.isEmpty()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONFLICT,
                    "The list would be empty. Add another node first, or let all holders of the link count with --anybody.");
        }
        if (nodes.size() > MAX_NODES
                || (!rows.keys().contains(key) && rows.keys().size() >= MAX_LABELS)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "A node keeps such lists for " + MAX_LABELS + " labels, with up to " + MAX_NODES
                            + " nodes in each. Remove some first.");
        }
        rows.put(key, nodes);
        return nodes;
    }

    public synchronized void clear(ReportedLabel target) {
        rows.remove(target.key().topic().hash());
    }
}
