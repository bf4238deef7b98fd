package org.nonos.mesh.apps.releases.report;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.report.ReportStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Stores, for each label, the nodes whose reports count. Without a list, every holder of the link counts in a closed mesh. In an
 * open one, nobody counts for a public label, and the {@link AdoptedNodes} for a private one. An empty list stands for the choice that everybody counts. */
public final class AcceptedNodes {

    static final int MAX_NODES = ReportStore.MAX_PER_TOPIC;
    static final int MAX_LABELS = 1_024;

    private final RowTable<List<NodeId>> rows;
    private final AdoptedNodes adopted;
    private volatile BooleanSupplier isMeshOpen = () -> false;

    AcceptedNodes(RowTable.Source tables) {
        this.adopted = new AdoptedNodes(tables);
        this.rows = tables.openConcealed(
                "accepted-nodes",
                new RowFormat<List<NodeId>>(
                        (row, out) -> Fields.writeList(out, row, it -> out.bytes32(it.key())),
                        in -> Fields.readList(in, MAX_NODES, () -> new NodeId(in.bytes32()))));
    }

    public List<NodeId> of(ReportedLabel target) {
        return rows.get(target.key().topic().hash()).orElse(List.of());
    }

    public void askWhetherMeshIsOpen(BooleanSupplier answer) {
        isMeshOpen = answer;
    }

    /** Returns whether strangers can read a capsule. */
    public boolean isExposed(boolean isPrivate) {
        return !isPrivate && isMeshOpen.getAsBoolean();
    }

    /** Returns whether every holder of the link counts. If not, only the nodes {@link #of} the label do, which may be none. */
    public boolean countsAnybody(ReportedLabel target, boolean isPrivate) {
        return rows.get(target.key().topic().hash()).map(List::isEmpty).orElseGet(() -> !isExposed(isPrivate));
    }

    /** Returns the nodes that count for a label because they have completed its first rollout. There are none if the label has a list. */
    public List<NodeId> adopted(ReportedLabel target) {
        Bytes32 topic = target.key().topic().hash();
        return rows.keys().contains(topic) || !isMeshOpen.getAsBoolean() ? List.of() : adopted.of(topic);
    }

    /** Returns which of the servers in a reading of the reports count. */
    Predicate<RolloutSummary.Server> counting(
            ReportedLabel target,
            boolean isPrivate,
            Bytes32 capsule,
            List<RolloutSummary.Server> servers,
            boolean whole) {
        Bytes32 topic = target.key().topic().hash();
        if (isPrivate && isMeshOpen.getAsBoolean() && !rows.keys().contains(topic)) {
            return adopted.counting(topic, capsule, servers, whole);
        }
        Set<NodeId> listed = Set.copyOf(of(target));
        return countsAnybody(target, isPrivate) ? _ -> true : it -> listed.contains(it.node());
    }

    /** Changes the list, and returns it. Removing its last node would let every stranger count, so only {@link #clear} ends a list. */
    public synchronized List<NodeId> change(ReportedLabel target, List<NodeId> added, List<NodeId> removed) {
        // Whoever names adopted nodes chooses among them, and whoever names only others adds those.
        List<NodeId> before = rows.keys().contains(target.key().topic().hash())
                        || added.stream().anyMatch(adopted(target)::contains)
                ? of(target)
                : adopted(target);
        List<NodeId> nodes = Stream.concat(before.stream(), added.stream())
                .distinct()
                .filter(it -> !removed.contains(it))
                .toList();
        if (nodes.isEmpty()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_APPLICABLE,
                    "The list would be empty. Add another node first, or let all holders of the link count with --anybody.");
        }
        return put(target, nodes);
    }

    private List<NodeId> put(ReportedLabel target, List<NodeId> nodes) {
        Bytes32 key = target.key().topic().hash();
        if (nodes.size() > MAX_NODES
                || (!rows.keys().contains(key) && rows.keys().size() >= MAX_LABELS)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "A node keeps such lists for " + MAX_LABELS + " labels, with up to " + MAX_NODES
                            + " nodes in each. Remove some first.");
        }
        rows.put(key, nodes);
        return nodes;
    }

    public synchronized void clear(ReportedLabel target) {
        put(target, List.of());
    }
}
