package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.QuotaLedger;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The part of {@link OwnerCore} that decides which mirrors are asked to store a version. The owner uploads to two mirrors, and the
 * others fetch the version from those.
 */
final class Placement {
    static final int UPLOADS = 2;

    /** Each unreachable mirror costs a timeout. */
    private static final int MAX_UNREACHABLE_OPEN = 4;

    private static final int MAX_PROBED = 16;

    private final ZoneHead head;
    private final OwnerInput.Candidates candidates;
    private final Deque<NodeId> untried;
    private final Set<NodeId> holders;
    private final Map<NodeId, MirrorClient.Result> answers = new LinkedHashMap<>();
    private final Set<NodeId> promised = new HashSet<>();
    private final Set<NodeId> fetching = new HashSet<>();
    private final boolean isRepairedByMirrors;
    private int placed;
    private int unreachableOpen;
    private boolean probed;

    /**
     * @param holders the mirrors that have the version already; they replace lost open mirrors themselves
     * @param excluded the mirrors that have failed an audit
     */
    Placement(
            ZoneHead head, OwnerInput.Candidates candidates, Collection<NodeId> holders, Collection<NodeId> excluded) {
        this.head = head;
        this.candidates = candidates;
        this.holders = new LinkedHashSet<>(holders);
        this.isRepairedByMirrors = holders.stream().anyMatch(head.mirrors()::contains);
        this.untried = new ArrayDeque<>(candidates.mirrors());
        untried.removeAll(excluded);
    }

    /** Returns the next request, or nothing when enough mirrors have agreed or none is left to ask. */
    Optional<OwnerEffect> next() {
        int wanted = Math.min(head.copies(), HeadSettings.MAX_MIRRORS);
        if (holders.isEmpty() && answers.isEmpty()) {
            List<NodeId> first = untried.stream()
                    .filter(this::isInvited)
                    .limit(Math.min(wanted, UPLOADS))
                    .toList();
            if (!first.isEmpty()) {
                return Optional.of(new OwnerEffect.Keep(first, ZoneRequest.Mode.UPLOAD));
            }
        }
        while (placed < wanted && !untried.isEmpty()) {
            NodeId mirror = untried.element();
            if (mayUse(mirror) && !holders.contains(mirror) && !answers.containsKey(mirror)) {
                return Optional.of(requestFor(mirror));
            }
            untried.remove();
            if (mayUse(mirror) && hasAgreed(mirror)) {
                placed++;
            }
        }
        return Optional.empty();
    }

    private OwnerEffect requestFor(NodeId mirror) {
        if (unreachableOpen > 0 && !probed) {
            // Where one mirror is offline, more are. Those are asked last, so that they share one timeout.
            return new OwnerEffect.Probe(untried.stream().limit(MAX_PROBED).toList());
        }
        return new OwnerEffect.Keep(
                List.of(mirror), holders.size() < UPLOADS ? ZoneRequest.Mode.UPLOAD : ZoneRequest.Mode.FETCH);
    }

    private boolean mayUse(NodeId mirror) {
        return isInvited(mirror)
                || (!isRepairedByMirrors
                        && candidates.chunks() <= QuotaLedger.MAX_OPEN_CHUNKS
                        && unreachableOpen < MAX_UNREACHABLE_OPEN);
    }

    private boolean isInvited(NodeId mirror) {
        return candidates.invited().contains(mirror);
    }

    private boolean hasAgreed(NodeId mirror) {
        return holders.contains(mirror) || fetching.contains(mirror);
    }

    void kept(OwnerInput.Kept kept) {
        promised.addAll(kept.promised());
        new TreeMap<>(kept.results()).forEach((mirror, result) -> {
            answers.put(mirror, result);
            if (result == MirrorClient.Result.COMPLETE) {
                holders.add(mirror);
            } else if (result == MirrorClient.Result.FETCHING) {
                fetching.add(mirror);
            } else if (result == MirrorClient.Result.UNREACHABLE && !isInvited(mirror)) {
                unreachableOpen++;
            }
        });
    }

    void probed(List<NodeId> silent) {
        probed = true;
        untried.removeAll(silent);
        untried.addAll(silent);
    }

    /** Returns whether an upload has ended because the zone was changed again, or the share was cancelled. */
    boolean wasStopped() {
        return answers.containsValue(MirrorClient.Result.STOPPED);
    }

    Set<NodeId> holders() {
        return Set.copyOf(holders);
    }

    Set<NodeId> promised() {
        return Set.copyOf(promised);
    }

    boolean awaitsFetches() {
        return !fetching.isEmpty();
    }

    /** Returns the invited mirrors that were asked. */
    List<NodeId> askedInvited() {
        return answers.keySet().stream().filter(this::isInvited).toList();
    }

    List<NodeId> invitedWith(MirrorClient.Result result) {
        return askedInvited().stream().filter(it -> answers.get(it) == result).toList();
    }

    /** Only invited mirrors cause warnings, because the user can do nothing about open ones. */
    List<OwnerWarning> warnings() {
        return askedInvited().stream()
                .flatMap(mirror -> warningOf(Objects.requireNonNull(answers.get(mirror))).stream()
                        .map(kind -> new OwnerWarning(kind, mirror)))
                .toList();
    }

    private static Optional<OwnerWarning.Kind> warningOf(MirrorClient.Result result) {
        return switch (result) {
            case COMPLETE, FETCHING, STOPPED -> Optional.empty();
            case FULL -> Optional.of(OwnerWarning.Kind.MIRROR_FULL);
            case STORAGE_FAILED -> Optional.of(OwnerWarning.Kind.MIRROR_STORAGE_FAILED);
            case REFUSED -> Optional.of(OwnerWarning.Kind.MIRROR_REFUSES);
            case UNREACHABLE -> Optional.of(OwnerWarning.Kind.MIRROR_ABSENT);
        };
    }

    /**
     * Returns the mirrors that the head should name, unless it names them already. Mirrors that the owner did not ask are omitted,
     * because a listed mirror counts as a copy and could suppress repair. Having reached nobody may be this node's own fault, and
     * is no reason to drop mirrors from the head.
     */
    Optional<List<NodeId>> mirrorsToName() {
        List<NodeId> absent = invitedWith(MirrorClient.Result.UNREACHABLE);
        Stream<NodeId> agreed = candidates.mirrors().stream().filter(it -> hasAgreed(it) || absent.contains(it));
        List<NodeId> named = (isRepairedByMirrors
                        ? Stream.concat(agreed.filter(this::isInvited), head.mirrors().stream())
                        : agreed)
                .distinct()
                .limit(HeadSettings.MAX_MIRRORS)
                .toList();
        return Optional.of(named)
                .filter(it -> !holders.isEmpty() && !Set.copyOf(it).equals(Set.copyOf(head.mirrors())));
    }
}
