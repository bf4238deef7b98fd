package org.nonos.mesh.apps.releases.follow;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutDriver;
import org.nonos.mesh.rollout.RolloutEffect;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.FollowSpec;

/**
 * Makes a follow's claim in the state layer from the versions that its rollout keeps and from its candidates. A candidate is a capsule
 * that the zone's owner wants copied before she moves the label. She may leave once it is offered, so it is stored across restarts.
 */
final class FollowCopies {

    private static final int MAX_CANDIDATES = 48;

    /** At most this many of the candidates are capsules that the label has not named. */
    static final int MAX_UNNAMED = 4;

    record Candidate(Bytes32 capsule, long expiresAtMillis) {}

    static final RowFormat<List<Candidate>> FORMAT = new RowFormat<>(
            (all, out) ->
                    Fields.writeList(out, all, it -> out.bytes32(it.capsule()).u63(it.expiresAtMillis())),
            in -> Fields.readList(in, MAX_CANDIDATES, () -> new Candidate(in.bytes32(), in.u63())));

    private final LabelFollow follow;
    private final FollowParts parts;
    private final FollowSpec spec;
    private final RolloutDriver driver;
    private final Bytes32 key;
    private Optional<RolloutEffect.Keep> versions = Optional.empty();
    private List<Candidate> stored;

    /** The newest candidate comes first. */
    private List<Candidate> candidates;

    FollowCopies(LabelFollow follow) {
        this.follow = follow;
        this.parts = follow.parts;
        this.spec = follow.spec;
        this.driver = follow.driver;
        this.key = FollowRow.keyOf(follow.id);
        this.stored = parts.candidates().get(key).orElse(List.of());
        this.candidates = offersCopies() ? stored : List.of();
    }

    private boolean offersCopies() {
        return spec.terms().listed() && !parts.metered();
    }

    synchronized void keep(RolloutEffect.Keep copies) {
        versions = Optional.of(copies);
        claim(copies);
    }

    /** Adds a candidate, or extends its time. A repeated signal does not change the order. */
    synchronized void propose(Bytes32 capsule, long expiresAtMillis) {
        if (!offersCopies()) {
            return;
        }
        Candidate fresh = new Candidate(capsule, expiresAtMillis);
        candidates = candidates.stream().anyMatch(it -> it.capsule().equals(capsule))
                ? candidates.stream()
                        .map(it -> it.capsule().equals(capsule) && it.expiresAtMillis() < expiresAtMillis ? fresh : it)
                        .toList()
                : Stream.concat(Stream.of(fresh), candidates.stream())
                        .limit(MAX_CANDIDATES)
                        .toList();
    }

    /** Adds a release that waits for its delay, as the oldest candidate. It remains one only while it waits. */
    synchronized void proposeWaiting(Bytes32 capsule) {
        if (!candidates().contains(capsule)) {
            candidates = Stream.concat(candidates.stream(), Stream.of(new Candidate(capsule, 0)))
                    .limit(MAX_CANDIDATES)
                    .toList();
        }
    }

    synchronized void drop(Bytes32 capsule) {
        candidates =
                candidates.stream().filter(it -> !it.capsule().equals(capsule)).toList();
    }

    /** Returns whether there is no candidate, either here or on the disk. */
    synchronized boolean isIdle() {
        return candidates.isEmpty() && stored.isEmpty();
    }

    /**
     * Brings the claim and the disk up to date, and returns false if the rollout has not yet said what it keeps.
     *
     * @throws RolloutFailure if the state layer refuses the claim
     * @throws ZoneFailure if the disk refuses the row
     */
    synchronized boolean commit() {
        if (versions.isEmpty() || driver.isClosed()) {
            return false;
        }
        claim(versions.get());
        if (!candidates.equals(stored)) {
            parts.candidates().put(key, candidates);
            stored = candidates;
        }
        return true;
    }

    /**
     * Returns the candidates that must not be evicted, the newest first. Of those that the label has not named, this is only the newest
     * one. None is needed while a due release lacks room, unless the label names it now.
     */
    synchronized List<Bytes32> needed() {
        RolloutStatus status = driver.status();
        boolean lacksRoom = status.lastFailure()
                .filter(it -> it.code().equals(ErrorCodes.RESOURCE_EXHAUSTED))
                .isPresent();
        return candidates.stream()
                .filter(it -> isWaiting(it, status.state())
                        || (it.equals(candidates.getFirst())
                                && it.expiresAtMillis() > parts.context().nowMillis()))
                .map(Candidate::capsule)
                .filter(it -> !lacksRoom
                        || status.state().wanted().map(Release::capsule).equals(Optional.of(it)))
                .toList();
    }

    /** Returns the capsule with the label's approvals, if this follow requires them or offers copies to those who do. */
    Optional<Bytes32> companion() {
        return driver.status()
                .state()
                .seen()
                .companion()
                .map(RolloutState.Pointer::capsule)
                .filter(_ -> spec.terms().listed()
                        || PolicyName.of(spec.terms().required()).isPresent());
    }

    /** Returns all candidates, beginning with the newest. */
    synchronized List<Bytes32> candidates() {
        return candidates.stream().map(Candidate::capsule).toList();
    }

    private void claim(RolloutEffect.Keep copies) {
        copies.running().ifPresent(this::drop);
        companion().ifPresent(this::drop);
        dropAbandoned(driver.status().state());
        Set<Bytes32> needed = new HashSet<>(needed());
        copies.next().ifPresent(needed::add);
        copies.running().ifPresent(needed::add);
        companion().ifPresent(needed::add);
        Set<Bytes32> spare = Stream.concat(
                        copies.previous().stream(), candidates.stream().map(Candidate::capsule))
                .collect(Collectors.toSet());
        follow.claim(
                needed,
                spare,
                spec.terms().listed() && driver.status().suspended().isEmpty());
    }

    /** Only a lookup after a signal's end shows that the label has not moved, because the follower may have missed the move. */
    private void dropAbandoned(RolloutState state) {
        List<Candidate> unnamed = candidates.stream()
                .filter(it -> !isWaiting(it, state)
                        && it.expiresAtMillis() > state.seen().confirmedAtMillis())
                .limit(MAX_UNNAMED)
                .toList();
        candidates = candidates.stream()
                .filter(it -> isWaiting(it, state) || unnamed.contains(it))
                .toList();
    }

    private static boolean isWaiting(Candidate candidate, RolloutState state) {
        return state.backlog().waiting().stream()
                .anyMatch(it -> it.release().capsule().equals(candidate.capsule()));
    }
}
