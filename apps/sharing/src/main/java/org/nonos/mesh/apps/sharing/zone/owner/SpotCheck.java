package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The part of {@link OwnerCore} that asks one holder and one directory, each in turn, whether a settled zone is as it was. Mirrors
 * watch each other and the directories, so this is enough.
 *
 * @param holder the holder whose turn it is; a zone without files has none
 * @param directory the directory whose turn it is; a node that is alone has none
 */
record SpotCheck(SettledZones.Row row, List<NodeId> holder, List<NodeId> directory) {
    static SpotCheck of(SettledZones.Row row, ZoneFacts facts, NodeId self) {
        return new SpotCheck(
                row,
                inTurn(facts.zone().holders(), row),
                inTurn(
                        facts.directories().stream()
                                .filter(it -> !it.equals(self))
                                .toList(),
                        row));
    }

    private static List<NodeId> inTurn(List<NodeId> nodes, SettledZones.Row row) {
        return nodes.isEmpty() ? nodes : List.of(nodes.get(row.checksLeft() % nodes.size()));
    }

    /** The invited mirrors that were absent are asked too, because they need the version once they are back. */
    OwnerEffect question() {
        return new OwnerEffect.LookUp(
                directory, Stream.concat(holder.stream(), row.absent().stream()).toList());
    }

    boolean isPassedBy(HeadAnswers answers, ZoneHead head) {
        return answers.above(head).isEmpty()
                && Collections.disjoint(answers.reached(), row.absent())
                && (holder.isEmpty()
                        ? answers.lacking(head).isEmpty()
                        : answers.answered(
                                holder.getFirst(), it -> it.holds() && it.head().equals(head)));
    }
}
