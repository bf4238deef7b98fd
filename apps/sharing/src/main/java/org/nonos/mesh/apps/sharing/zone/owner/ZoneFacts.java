package org.nonos.mesh.apps.sharing.zone.owner;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;

/**
 * What {@link OwnerCore} may read about a zone at one step.
 *
 * @param confirmedMillis the time of day, or 0 while no peer has confirmed the clock
 * @param staged whether {@code zone} is a share that has not passed its commit point
 * @param hasPacks whether this node has all packs of the head
 * @param misdated whether the head was dated by a clock that has since been set back
 * @param announceable whether other nodes would accept the published head
 * @param served whether this node serves the zone itself
 * @param usesTickets whether any mirror has invited this node
 * @param webMirror the mirror that serves the zone to browsers
 * @param delivered the last head that another node was seen to have
 */
record ZoneFacts(
        OwnedZone zone,
        long nowMillis,
        long confirmedMillis,
        boolean staged,
        boolean hasPacks,
        boolean misdated,
        boolean announceable,
        boolean served,
        boolean usesTickets,
        List<NodeId> directories,
        Optional<NodeId> webMirror,
        Optional<DeliveredHeads.Delivered> delivered) {

    ZoneHead head() {
        return zone.head();
    }

    boolean isLive() {
        return head().isLive(nowMillis);
    }

    /** Returns whether the zone needs no work, as far as this node can see without asking others. */
    boolean isIntact() {
        return isLive()
                && hasPacks
                && !zone.isWaiting()
                && !misdated
                && !hasUndeliveredLabels()
                && awaitedMirrors().isEmpty()
                && (!zone.holders().isEmpty() || head().packs().isEmpty());
    }

    /**
     * Returns whether no other node has this version, although it has labels or replaces a version that had some. Files
     * are not judged here, because their owner can serve them without any other node.
     */
    boolean hasUndeliveredLabels() {
        if (delivered
                .filter(it -> it.version().compareTo(head().version()) >= 0)
                .isPresent()) {
            return false;
        }
        boolean replacesLabels = delivered
                .filter(it -> it.labelled() && nowMillis < it.expiresAtMillis())
                .isPresent();
        return replacesLabels
                || (isLive()
                        && (head().packs().isEmpty() || !zone.content().labels().isEmpty()));
    }

    /** Returns the mirrors that may still serve files that the owner has withdrawn or purged. */
    List<NodeId> awaitedMirrors() {
        return zone.possibleHolders().withoutExpired(confirmedMillis).awaited();
    }

    /** Returns the mirror for browsers if it is not known to have the version that other readers get. */
    Optional<NodeId> laggingWebMirror() {
        return webMirror.filter(
                it -> isLive() && !zone.isWaiting() && !zone.holders().contains(it));
    }

    /** The mirror for browsers must hear of every version, even if the head no longer names it. */
    List<NodeId> watchedMirrors() {
        return Stream.concat(zone.mirrors().stream(), laggingWebMirror().stream())
                .distinct()
                .toList();
    }

    /** Returns the status with the warnings of a visit, and with those that follow from the stored zone alone. */
    ZoneStatus status(int knownDirectories, List<OwnerWarning> ofVisit) {
        List<OwnerWarning> warnings = new ArrayList<>(ofVisit);
        laggingWebMirror().ifPresent(it -> warnings.add(new OwnerWarning(OwnerWarning.Kind.WEB_MIRROR_BEHIND, it)));
        if (!awaitedMirrors().isEmpty() && !zone.isWaiting()) {
            warnings.add(new OwnerWarning(
                    head().isWithdrawn()
                            ? OwnerWarning.Kind.WITHDRAWAL_UNCONFIRMED
                            : OwnerWarning.Kind.PURGE_UNCONFIRMED,
                    awaitedMirrors().stream().map(NodeId::shortName).collect(Collectors.joining(", "))));
        }
        if (!staged && !zone.isWaiting() && hasUndeliveredLabels()) {
            warnings.add(new OwnerWarning(OwnerWarning.Kind.LABELS_UNDELIVERED));
        }
        delivered
                .filter(new VisitTiming(this)::endsUnrenewed)
                .map(it -> LocalDate.ofInstant(Instant.ofEpochMilli(it.expiresAtMillis()), ZoneOffset.UTC))
                .ifPresent(
                        day -> warnings.add(new OwnerWarning(OwnerWarning.Kind.RENEWAL_UNDELIVERED, day.toString())));
        return ZoneStatus.of(this, knownDirectories, warnings);
    }
}
