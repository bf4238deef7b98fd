package org.nonos.mesh.approval;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Holds what a follower has verified for one label under one chain of policies.
 *
 * @param policies holds the ids of the chain, beginning with the first
 * @param entries holds the newest statement last, and before it those that waiting releases still need
 * @param accepted holds the capsules that have passed all checks here, beginning with the latest
 */
record Lineage(List<Bytes32> policies, List<Entry> entries, List<Accepted> accepted) {

    /** A folder may return to a release that is older than the previous one, if the hooks of those between have never succeeded. */
    private static final int RECENTLY_ACCEPTED = 8;

    private static final int MAX_ROWS = 255;

    /**
     * @param policy is the index of the policy under which the statement was approved
     * @param since is the version of the zone from which this statement replaces the earlier ones
     */
    record Entry(ReleaseStatement statement, int policy, Bytes32 companion, ZoneVersion since) {

        private void write(ByteWriter out) {
            statement.write(out);
            out.u8(policy).bytes32(companion).u32(since.epoch()).u32(since.revision());
        }

        private static Entry read(ByteReader in) {
            return new Entry(
                    ReleaseStatement.read(in),
                    in.u8(),
                    in.bytes32(),
                    new ZoneVersion(Math.max(1, in.u32()), Math.max(1, in.u32())));
        }
    }

    record Accepted(Bytes32 capsule, Entry entry) {}

    Entry newest() {
        return entries.getLast();
    }

    boolean isAbout(Bytes32 zone, Label label) {
        return newest().statement().zone().equals(zone)
                && newest().statement().label().equals(label);
    }

    /**
     * Returns the only statement that can approve a release: the one that was in force when the label last named it. A delayed release
     * therefore keeps its approval when the label moves on, and loses it if a thief names it again.
     */
    Optional<Entry> inForce(Release release, RolloutState state) {
        return release.version().compareTo(state.seen().version()) >= 0
                ? Optional.of(newest())
                : entries.reversed().stream()
                        .filter(it -> it.since().compareTo(release.version()) <= 0)
                        .findFirst();
    }

    Optional<Entry> acceptanceOf(Bytes32 capsule) {
        return accepted.stream()
                .filter(it -> it.capsule().equals(capsule))
                .map(Accepted::entry)
                .findFirst();
    }

    Lineage followedBy(List<Bytes32> chain, Entry next, RolloutState state) {
        Set<Entry> needed =
                state.releases().flatMap(it -> inForce(it, state).stream()).collect(Collectors.toSet());
        return new Lineage(
                chain, Lists.plus(entries.stream().filter(needed::contains).toList(), next), accepted);
    }

    Lineage accepting(Bytes32 capsule, Entry entry, RolloutState state) {
        if (acceptanceOf(capsule).equals(Optional.of(entry))) {
            return this;
        }
        List<Accepted> kept = new ArrayList<>(List.of(new Accepted(capsule, entry)));
        for (Accepted other : accepted) {
            if (!other.capsule().equals(capsule)
                    && (kept.size() < RECENTLY_ACCEPTED
                            || state.releases().anyMatch(it -> it.capsule().equals(other.capsule())))) {
                kept.add(other);
            }
        }
        return new Lineage(policies, entries, List.copyOf(kept));
    }

    void write(ByteWriter out) {
        Lists.write(out, policies, out::bytes32);
        Lists.write(out, entries, it -> it.write(out));
        Lists.write(out, accepted, it -> it.entry().write(out.bytes32(it.capsule())));
    }

    static Lineage read(ByteReader in) {
        Lineage lineage = new Lineage(
                Lists.read(in, MAX_ROWS, in::bytes32),
                Lists.read(in, MAX_ROWS, () -> Entry.read(in)),
                Lists.read(in, MAX_ROWS, () -> new Accepted(in.bytes32(), Entry.read(in))));
        if (lineage.policies.isEmpty() || lineage.entries.isEmpty()) {
            in.fail("bad-ledger", "it lacks a policy or a statement");
        }
        return lineage;
    }
}
