package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.HeadSettings;

/**
 * Checks the zones at a mirror that has refused one, or that reports a revoked ticket or less stored data. Its operator may have revoked the ticket and deleted all of them, and the
 * owner should not learn that only at the next daily check.
 */
final class MirrorRecheck {
    /** So many zones are checked at once, because a node that runs for one command makes no later visit. */
    private static final int MAX_CHECKED_AT_ONCE = 16;

    private final OwnerParts parts;
    private final Consumer<List<Bytes32>> visitSoon;
    private final Map<NodeId, Long> checkedAtMillis = new BoundedMap<>(HeadSettings.MAX_MIRRORS);

    MirrorRecheck(OwnerParts parts, Consumer<List<Bytes32>> visitSoon) {
        this.parts = parts;
        this.visitSoon = visitSoon;
    }

    /** @param justChanged whether the refusal answers a user's command, and not one of the node's own retries */
    void refused(NodeId mirror, Bytes32 refusedZone, boolean justChanged) {
        if (!isDue(mirror, justChanged)) {
            return;
        }
        List<Bytes32> held =
                heldBy(mirror).filter(zone -> !zone.equals(refusedZone)).toList();
        held.forEach(parts.settled()::remove);
        held.stream().limit(MAX_CHECKED_AT_ONCE).forEach(zone -> check(zone, mirror));
        visitSoon.accept(held);
    }

    /** A revoked ticket is reported again and again while its copies stay, so the zones get full visits only once a copy is missing. */
    void doubt(NodeId mirror) {
        List<Bytes32> held = heldBy(mirror).toList();
        held.stream().limit(MAX_CHECKED_AT_ONCE).forEach(zone -> check(zone, mirror));
        if (!heldBy(mirror).collect(Collectors.toSet()).containsAll(held)) {
            held.forEach(parts.settled()::remove);
            visitSoon.accept(held);
        }
    }

    /** Returns the live zones for which the mirror counts as a copy, beginning with the one that was changed last. */
    private Stream<Bytes32> heldBy(NodeId mirror) {
        return parts.store().zones().stream()
                .flatMap(zone -> parts.store().find(zone).stream())
                .filter(it -> it.head().isLive(parts.context().nowMillis())
                        && it.holders().contains(mirror))
                .sorted(Comparator.comparingLong((OwnedZone it) -> it.head().signedAtMillis())
                        .reversed())
                .map(OwnedZone::hash);
    }

    /** Each recheck finds further refusals, and a refused zone is offered again every hour; neither starts another round. */
    private synchronized boolean isDue(NodeId mirror, boolean justChanged) {
        long now = parts.context().steadyMillis();
        long sinceMillis = now - checkedAtMillis.getOrDefault(mirror, now - Intervals.DAY);
        boolean due = sinceMillis >= (justChanged ? Intervals.MINUTE : Intervals.DAY);
        if (due) {
            checkedAtMillis.put(mirror, now);
        }
        return due;
    }

    private void check(Bytes32 zone, NodeId mirror) {
        parts.store().find(zone).map(OwnedZone::head).ifPresent(head -> {
            HeadAnswers answers = parts.mirrors().heads(zone).sample(head, List.of(), List.of(mirror));
            if (answers.reached().contains(mirror) && answers.holding(head).isEmpty()) {
                parts.store()
                        .revise(
                                head,
                                it -> it.heldBy(it.holders().stream()
                                        .filter(holder -> !holder.equals(mirror))
                                        .toList()));
            }
        });
    }
}
