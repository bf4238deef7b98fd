package org.nonos.mesh.rollout;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * All that a follower stores of its label. It is written as a whole, so a crash leaves either the state before a switch or the state
 * after it. It does not say whether a release is approved.
 *
 * @param running the release that the follower last switched to; it stays here while the operator's terms refuse it
 * @param previous the release that ran before
 * @param sinceMillis the time of day of the last switch
 */
public record RolloutState(
        Seen seen, Backlog backlog, Optional<Release> running, Optional<Release> previous, long sinceMillis) {
    public static final RolloutState EMPTY = new RolloutState(
            new Seen(Bytes32.ZERO, ZoneVersion.FIRST, 0, 0, 0, Optional.empty()),
            Backlog.EMPTY,
            Optional.empty(),
            Optional.empty(),
            0);

    /** The highest head that the follower has seen, and the time of day at which another node last confirmed it. */
    public record Seen(
            Bytes32 zone,
            ZoneVersion version,
            long signedAtMillis,
            long expiresAtMillis,
            long confirmedAtMillis,
            Optional<Pointer> companion) {

        Optional<Pointer> companionAfter(Sighting next) {
            return next.companion()
                    .map(id -> companion
                            .filter(it -> it.capsule().equals(id) && zone.equals(next.zone()))
                            .orElseGet(() -> new Pointer(id, next.version())));
        }
    }

    /** Names the capsule with the label's approvals, and the version of the zone since which the follower has seen it there. */
    public record Pointer(Bytes32 capsule, ZoneVersion since) {}

    /** Returns the release that the label was last seen to name. */
    public Optional<Release> wanted() {
        return backlog.newest().or(() -> running);
    }

    /** Returns the waiting, the running and the previous releases. */
    public Stream<Release> releases() {
        return Stream.concat(
                backlog.waiting().stream().map(Backlog.Entry::release),
                Stream.of(running, previous).flatMap(Optional::stream));
    }

    /** Returns the state in which this release runs. The releases that were waiting before it are skipped. */
    public RolloutState switchedTo(Release release, long nowMillis) {
        // Browsers compare Last-Modified in whole seconds, so each release needs a later second.
        return new RolloutState(
                seen,
                backlog.after(release).remembering(release),
                Optional.of(release),
                running.or(() -> previous).filter(it -> !it.isSame(release)),
                Math.max(nowMillis, sinceMillis + 1_000));
    }

    /** Returns the state in which nothing runs, so that the wanted release goes through all checks again and needs no delay. */
    public RolloutState uninstalled(long nowMillis) {
        Backlog waiting = wanted().map(it -> backlog.keeping(_ -> false).naming(it, () -> nowMillis))
                .orElse(backlog);
        return new RolloutState(seen, waiting, Optional.empty(), running.or(() -> previous), sinceMillis);
    }

    /** Returns the state in which the restored release runs again. The failed one waits, unless the label has gone back too. */
    RolloutState rolledBack(Release failed, Optional<Release> restored, long nowMillis) {
        Backlog waiting = backlog.beginningWith(failed, Math.min(nowMillis, seen.confirmedAtMillis()));
        return new RolloutState(
                seen, restored.map(waiting::after).orElse(waiting), restored, Optional.empty(), nowMillis);
    }

    /** Returns the state after a lookup whose head is not older than the last one. */
    RolloutState sighted(Seen head, Optional<Bytes32> capsule, LongSupplier dueAtMillis) {
        Optional<Release> named = capsule.map(
                        id -> new Release(head.zone(), head.version(), id, Release.Details.UNKNOWN))
                .map(it -> releases().filter(it::isSame).findFirst().orElse(it).at(head.version()));
        if (named.isEmpty() || running.filter(named.get()::isSame).isPresent()) {
            return new RolloutState(head, backlog.keeping(_ -> false), named.or(() -> running), previous, sinceMillis);
        }
        // An owner replaces her key after a theft, so nothing that waits under the old key may run any more.
        boolean sameKey = head.zone().equals(seen.zone())
                && head.version().epoch() == seen.version().epoch();
        Backlog trusted = backlog.keeping(it -> sameKey || it.isSame(named.get()));
        if (running.isPresent()
                && backlog.named().contains(named.get().capsule())
                && backlog.find(named.get()).isEmpty()) {
            trusted = trusted.takingBack(running.get());
        }
        return new RolloutState(head, trusted.naming(named.get(), dueAtMillis), running, previous, sinceMillis);
    }

    RolloutState with(Backlog next) {
        return new RolloutState(seen, next, running, previous, sinceMillis);
    }

    RolloutState learned(Release release, Release.Details details) {
        return new RolloutState(
                seen,
                backlog.changing(release, it -> it.with(details)),
                running.map(it -> it.isSame(release) ? it.with(details) : it),
                previous,
                sinceMillis);
    }
}
