package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * All that a node stores of one follow. It is one row, so a crash leaves either the state before a switch or the state after it.
 *
 * @param switchAtMillis the time of day at which the wanted version's delay ends
 */
public record FollowState(
        FollowSpec spec,
        boolean declared,
        Seen seen,
        Optional<Release> wanted,
        long switchAtMillis,
        Installed installed) {

    /** The highest head that the follow has seen, and the time of day at which another node last confirmed it. */
    public record Seen(Bytes32 zone, ZoneVersion version, long expiresAtMillis, long confirmedAtMillis) {}

    /** @param approved whether the running version has been checked under the follow's present terms */
    public record Installed(Optional<Release> running, Optional<Release> previous, long sinceMillis, boolean approved) {

        Installed withRunning(Optional<Release> release, boolean isApproved) {
            return new Installed(release, previous, sinceMillis, isApproved);
        }
    }

    static FollowState begin(FollowSpec spec, boolean declared) {
        return new FollowState(
                spec,
                declared,
                new Seen(Bytes32.ZERO, ZoneVersion.FIRST, 0, 0),
                Optional.empty(),
                0,
                new Installed(Optional.empty(), Optional.empty(), 0, false));
    }

    public Optional<Release> running() {
        return installed.running();
    }

    boolean wants(Release release) {
        return wanted.filter(release::isSame).isPresent();
    }

    boolean isCurrent() {
        return running().filter(this::wants).isPresent();
    }

    Stream<Release> releases() {
        return Stream.of(wanted, running(), installed.previous()).flatMap(Optional::stream);
    }

    FollowState with(Installed next) {
        return new FollowState(spec, declared, seen, wanted, switchAtMillis, next);
    }

    FollowState with(Seen next) {
        return new FollowState(spec, declared, next, wanted, switchAtMillis, installed);
    }

    /** If the release is the running one, that takes over its revision. */
    FollowState wanting(Release release, long atMillis) {
        return new FollowState(
                spec,
                declared,
                seen,
                Optional.of(release),
                atMillis,
                installed.withRunning(
                        running().map(it -> it.isSame(release) ? it.at(release.revision()) : it),
                        installed.approved()));
    }

    /** What was only seeded has not been probed, so a change of the action leaves nothing running. */
    FollowState under(FollowSpec next, boolean isDeclared) {
        return new FollowState(
                next,
                isDeclared,
                seen,
                wanted,
                switchAtMillis,
                installed.withRunning(
                        running().filter(_ -> next.action().equals(spec.action())),
                        installed.approved() && next.terms().equals(spec.terms())));
    }
}
