package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.HolderRecords;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;

/** What a lookup found. Every head is of the zone and realm that were asked for. */
public record HeadAnswers(
        ZoneContext context, List<NodeId> directories, Set<NodeId> reached, Map<NodeId, NodeAnswer> byNode) {

    /** @param holds whether the node says that it has the head's packs */
    public record NodeAnswer(ZoneHead head, boolean holds, List<Holder> holders) {}

    /** Postdated ones too. */
    public Stream<ZoneHead> heads() {
        return byNode.values().stream().map(NodeAnswer::head);
    }

    /** The highest acceptable head that is above this one. */
    public Optional<ZoneHead> above(ZoneHead known) {
        return highest().filter(it -> it.compareTo(known) > 0);
    }

    public Optional<ZoneHead> highest() {
        return heads().filter(context::accepts).max(Comparator.naturalOrder());
    }

    /** Whether a higher head would have been found: one of these mirrors has answered, or most directories have. */
    public boolean hasQuorum(Collection<NodeId> mirrors) {
        return mirrors.stream().anyMatch(reached::contains)
                || (directories.stream().allMatch(context.self()::equals)
                        ? mirrors.isEmpty()
                        : 2 * directories.stream().filter(reached::contains).count() > directories.size());
    }

    /** The directories that did not show this head or a higher one. */
    public List<NodeId> lacking(ZoneHead head) {
        return directories.stream()
                .filter(node -> !answered(node, it -> it.head().compareTo(head) >= 0))
                .toList();
    }

    public boolean answered(NodeId node, Predicate<NodeAnswer> test) {
        NodeAnswer answer = byNode.get(node);
        return answer != null && test.test(answer);
    }

    /** Returns the other nodes that showed this head. This node's own answer confirms nothing, since it may be cut off. */
    public List<NodeId> witnesses(ZoneHead head) {
        return byNode.keySet().stream()
                .filter(node -> !node.equals(context.self())
                        && answered(node, it -> it.head().equals(head)))
                .toList();
    }

    /** The nodes that said themselves that they have this head's packs. */
    public List<NodeId> holding(ZoneHead head) {
        return byNode.keySet().stream()
                .filter(node ->
                        answered(node, it -> it.holds() && it.head().packs().equals(head.packs())))
                .toList();
    }

    /** Whether all mirrors that the head names have answered, and nobody has its packs. */
    public boolean isLost(ZoneHead head) {
        return reached.containsAll(head.mirrors()) && holding(head).isEmpty();
    }

    /** All that may have the packs: those that answered, those that the head names, then those with holder records. */
    public List<NodeId> holders(ZoneHead head) {
        List<NodeId> recorded = byNode.values().stream()
                .flatMap(it -> it.holders().stream())
                .filter(HolderRecords.validFor(head, context.nowMillis()))
                .map(Holder::holder)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(recorded, context.random());
        return Stream.of(holding(head), head.mirrors(), recorded)
                .flatMap(List::stream)
                .distinct()
                .limit(HolderRecords.MAX_PER_ZONE)
                .toList();
    }
}
