package org.nonos.mesh.gateway.zone.owner;

import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.remote.HeadAnswers;
import org.nonos.mesh.gateway.zone.remote.HeadClient;
import org.nonos.mesh.gateway.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;

/** Asks one holder and one directory, each in turn, whether a settled zone is as it was. Mirrors watch each other and the directories. */
final class SpotCheck {
    private static final int CHECKS_PER_AUDIT = 8;

    private final HeadClient heads;
    private final MirrorClient client;
    private final List<NodeId> holder;
    private final List<NodeId> directory;
    private final List<NodeId> absent;

    SpotCheck(HeadClient heads, MirrorClient client, List<NodeId> holders, SettledZones.Row row) {
        this.heads = heads;
        this.client = client;
        this.holder = inTurn(holders, row);
        this.directory = inTurn(
                heads.network().ring().directories(client.head().zone()).stream()
                        .filter(it -> !it.equals(heads.context().self()))
                        .toList(),
                row);
        this.absent = row.absent();
    }

    private static List<NodeId> inTurn(List<NodeId> nodes, SettledZones.Row row) {
        return nodes.isEmpty() ? nodes : List.of(nodes.get(row.checksLeft() % nodes.size()));
    }

    /** False if the zone needs a full visit. */
    boolean passes() {
        ZoneHead head = client.head();
        HeadAnswers answers = heads.sample(
                head, directory, Stream.concat(holder.stream(), absent.stream()).toList());
        return answers.above(head).isEmpty()
                && Collections.disjoint(answers.reached(), absent)
                && (holder.isEmpty()
                        ? answers.lacking(head).isEmpty()
                        : answers.answered(
                                        holder.getFirst(),
                                        it -> it.holds() && it.head().equals(head))
                                && passesAudit());
    }

    private boolean passesAudit() {
        RandomGenerator random = heads.context().random();
        return random.nextInt(CHECKS_PER_AUDIT) > 0
                || client.audit(holder.getFirst(), random.nextLong()) == MirrorClient.Verdict.PASSED;
    }

    /** Returns whether the holder has taken the head. It tells the others, which the next check verifies. */
    boolean delivers(ZoneHead renewed) {
        return !Collections.disjoint(heads.put(renewed, List.of(), directory, holder), holder);
    }
}
