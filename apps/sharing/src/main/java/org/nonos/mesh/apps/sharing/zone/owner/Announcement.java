package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The part of {@link OwnerCore} that decides who is sent the published head, and which mirrors have thereby confirmed a withdrawal
 * or a fresh share.
 */
final class Announcement {
    private final Set<NodeId> confirmed = new HashSet<>();
    private List<NodeId> lackingDirectories = List.of();
    private Set<NodeId> refusing = Set.of();
    private int directories;

    /**
     * After a change, all directories are told. An update that waits for a mirror is told to nobody.
     *
     * @param mirrorsHaveHead whether the mirrors were just asked to store this very head
     * @param absent mirrors that have just been silent, and would only cost a second timeout
     */
    Optional<OwnerEffect> afterChange(ZoneFacts facts, boolean mirrorsHaveHead, List<NodeId> absent) {
        if (facts.zone().isWaiting()) {
            return Optional.empty();
        }
        Stream<NodeId> mirrors = mirrorsHaveHead
                ? facts.laggingWebMirror().stream().filter(it -> !absent.contains(it))
                : facts.watchedMirrors().stream();
        return send(facts, facts.directories(), mirrors, absent);
    }

    /** After a survey, only the nodes that showed another head are told. */
    Optional<OwnerEffect> afterSurvey(ZoneFacts facts, HeadAnswers answers, List<NodeId> absent) {
        if (!facts.announceable()) {
            return Optional.empty();
        }
        ZoneHead head = facts.zone().published();
        Stream<NodeId> differing = facts.watchedMirrors().stream()
                .filter(mirror -> answers.answered(mirror, it -> !it.head().equals(head)));
        return send(facts, answers.lacking(head), differing, absent);
    }

    private Optional<OwnerEffect> send(
            ZoneFacts facts, List<NodeId> lacking, Stream<NodeId> mirrors, List<NodeId> absent) {
        lackingDirectories = lacking;
        Stream<NodeId> awaited =
                facts.awaitedMirrors().stream().filter(it -> !facts.zone().isWaiting() && !absent.contains(it));
        return Optional.of(new OwnerEffect.Announce(
                lacking, Stream.concat(mirrors, awaited).distinct().toList()));
    }

    /** Returns the warnings that the answers call for. */
    List<OwnerWarning> delivered(HeadClient.Delivery delivery, ZoneFacts facts, NodeId self) {
        OwnedZone zone = facts.zone();
        if (!zone.isWaiting()) {
            confirmed.addAll(delivery.stored());
            refusing = delivery.refused();
        }
        directories = (int) facts.directories().stream()
                .filter(it -> delivery.stored().contains(it) || !lackingDirectories.contains(it))
                .count();
        List<OwnerWarning> warnings = new ArrayList<>();
        if (directories == 0) {
            warnings.add(new OwnerWarning(OwnerWarning.Kind.NO_DIRECTORY));
        }
        // An earlier release or a backup may not know the mirrors that the zone once used.
        boolean mirrorsUnknown =
                zone.possibleHolders().byMirror().isEmpty() && !zone.name().isEmpty() && facts.usesTickets();
        boolean unheard = directories <= (facts.directories().contains(self) ? 1 : 0);
        if (zone.head().isWithdrawn() && mirrorsUnknown && unheard) {
            warnings.add(new OwnerWarning(OwnerWarning.Kind.WITHDRAWAL_UNCONFIRMED));
        }
        return warnings;
    }

    /** Returns how many directories are known to have the head. */
    int directories() {
        return directories;
    }

    boolean reachedMostDirectories(ZoneFacts facts) {
        return directories > Math.max(1, facts.directories().size() / 2);
    }

    /** A mirror also refuses a head if it stores nothing of the zone, or has a higher head. Both count as a confirmation. */
    Optional<OwnerEffect> askRefusing(ZoneFacts facts) {
        return Optional.of(facts.awaitedMirrors().stream()
                        .filter(refusing::contains)
                        .toList())
                .filter(it -> !it.isEmpty())
                .map(OwnerEffect.AskMovedOn::new);
    }

    void movedOn(Set<NodeId> mirrors) {
        confirmed.addAll(mirrors);
    }

    /** The record also drops the mirrors whose versions have expired, so it is made even if nobody has confirmed. */
    Optional<OwnerEffect> recordConfirmations(ZoneFacts facts) {
        return facts.zone().possibleHolders().awaited().isEmpty()
                ? Optional.empty()
                : Optional.of(new OwnerEffect.RecordConfirmations(Set.copyOf(confirmed)));
    }
}
