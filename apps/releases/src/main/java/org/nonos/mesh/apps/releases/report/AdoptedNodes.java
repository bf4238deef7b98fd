package org.nonos.mesh.apps.releases.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Remembers which nodes have completed a private label's first rollout in an open mesh, so that nobody who gets the link later can fail or
 * complete one. Servers are often set up one by one, so more of them are adopted for as long as the label names that first release.
 */
final class AdoptedNodes {

    /** @param capsule is the release whose rollout was the first to complete */
    private record Adoption(Bytes32 capsule, List<NodeId> nodes) {}

    private final RowTable<Adoption> rows;

    AdoptedNodes(RowTable.Source tables) {
        this.rows = tables.openConcealed(
                "adopted-nodes",
                new RowFormat<Adoption>(
                        (row, out) ->
                                Fields.writeList(out.bytes32(row.capsule()), row.nodes(), it -> out.bytes32(it.key())),
                        in -> new Adoption(
                                in.bytes32(),
                                Fields.readList(in, AcceptedNodes.MAX_NODES, () -> new NodeId(in.bytes32())))));
    }

    List<NodeId> of(Bytes32 topic) {
        return rows.get(topic).map(Adoption::nodes).orElse(List.of());
    }

    /**
     * Adopts the servers that are due, and returns which servers count.
     *
     * @param whole whether no report may be missing
     */
    synchronized Predicate<RolloutSummary.Server> counting(
            Bytes32 topic, Bytes32 capsule, List<RolloutSummary.Server> servers, boolean whole) {
        Set<NodeId> reporting =
                servers.stream().map(RolloutSummary.Server::node).collect(Collectors.toSet());
        // If all adopted servers have left or were forgotten, their successors begin anew.
        Optional<Adoption> earlier = rows.get(topic)
                .map(it -> new Adoption(
                        it.capsule(),
                        it.nodes().stream()
                                .filter(node -> !whole || reporting.contains(node))
                                .toList()))
                .filter(it -> !it.nodes().isEmpty());
        // Replicas come and go, and would each need to be accepted.
        boolean complete = whole
                && servers.stream()
                        .allMatch(it -> it.standing() == RolloutSummary.Standing.CURRENT
                                && !it.report().details().replica());
        if (earlier.isEmpty() && (!complete || servers.isEmpty())) {
            rows.remove(topic);
            return _ -> true;
        }
        boolean gathering = earlier.map(it -> it.capsule().equals(capsule)).orElse(true);
        List<NodeId> nodes = Stream.concat(
                        earlier.stream().flatMap(it -> it.nodes().stream()),
                        servers.stream()
                                .filter(it -> gathering && it.standing() == RolloutSummary.Standing.CURRENT)
                                .map(RolloutSummary.Server::node))
                .distinct()
                .limit(AcceptedNodes.MAX_NODES)
                .toList();
        store(topic, new Adoption(gathering ? capsule : Bytes32.ZERO, nodes));
        Set<NodeId> adopted = Set.copyOf(nodes);
        return it -> adopted.contains(it.node())
                || (gathering && !it.silent() && it.standing() != RolloutSummary.Standing.FAILED);
    }

    private void store(Bytes32 topic, Adoption adoption) {
        try {
            if (!rows.get(topic).equals(Optional.of(adoption))
                    && (rows.keys().contains(topic) || rows.keys().size() < AcceptedNodes.MAX_LABELS)) {
                rows.put(topic, adoption);
            }
        } catch (ZoneFailure _) {
            // A full disk must not hide the status, and the next reading stores the nodes.
        }
    }
}
