package org.nonos.mesh.gateway.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneVersion;
import org.nonos.mesh.zone.follow.LabelName;
import org.nonos.mesh.zone.rollout.Backlog;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutCodec;
import org.nonos.mesh.zone.rollout.RolloutState;

/**
 * All that a node stores of one follow.
 *
 * @param declared whether the follow comes from the node's settings
 */
record FollowRow(FollowSpec spec, boolean declared, RolloutState state) {
    static final RowFormat<FollowRow> FORMAT = new RowFormat<>(FollowRow::write, FollowRow::read);

    static Bytes32 key(LabelName name) {
        return keyOf(name.text());
    }

    static Bytes32 keyOf(String followId) {
        return Hashes.domain("follow", followId.getBytes(UTF_8));
    }

    /** Returns the row with other options. What was only seeded has not been probed, so a change of the action leaves nothing running. */
    FollowRow under(FollowSpec next, boolean isDeclared, long nowMillis) {
        return new FollowRow(
                next, isDeclared, next.action().equals(spec.action()) ? state : state.uninstalled(nowMillis));
    }

    /** A row of release 0.4.0 begins with its options, so an empty text marks the later form. */
    private void write(ByteWriter out) {
        RolloutCodec.writeText("", out);
        RolloutCodec.writeText(String.join(" ", spec.secretWords()), out);
        out.u8(declared ? 1 : 0);
        RolloutCodec.write(state, out);
    }

    private static FollowRow read(ByteReader in) {
        String first = RolloutCodec.readText(in);
        FollowSpec spec = FollowSyntax.entry(List.of((first.isEmpty() ? RolloutCodec.readText(in) : first).split(" ")));
        return new FollowRow(spec, in.flag(), first.isEmpty() ? RolloutCodec.read(in) : readFirstForm(in));
    }

    /** Release 0.4.0 stored one wanted release, and at the end a flag of approval, which no longer counts. */
    private static RolloutState readFirstForm(ByteReader in) {
        RolloutState.Seen seen =
                new RolloutState.Seen(in.bytes32(), new ZoneVersion(in.u32(), in.u32()), 0, in.i64(), in.i64());
        Optional<Release> wanted = readRelease(in, seen);
        long dueAtMillis = in.i64();
        Optional<Release> running = readRelease(in, seen);
        Optional<Release> previous = readRelease(in, seen);
        Backlog backlog = new Backlog(
                wanted
                        .filter(it -> running.filter(it::isSame).isEmpty())
                        .map(it -> new Backlog.Entry(it, dueAtMillis, OptionalLong.empty()))
                        .stream()
                        .toList(),
                Stream.of(wanted, running, previous)
                        .flatMap(Optional::stream)
                        .map(Release::capsule)
                        .distinct()
                        .toList());
        return new RolloutState(seen, backlog, running, previous, in.i64());
    }

    private static Optional<Release> readRelease(ByteReader in, RolloutState.Seen seen) {
        return in.flag()
                ? Optional.of(new Release(
                        in.bytes32(),
                        new ZoneVersion(seen.version().epoch(), in.u32()),
                        in.bytes32(),
                        RolloutCodec.readDetails(in)))
                : Optional.empty();
    }
}
