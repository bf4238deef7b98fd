package org.nonos.mesh.apps.releases.service.follow.migration;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.service.zone.migration.TableMigration;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.rollout.Backlog;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutCodec;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Release 0.4.0 stored one wanted release instead of a backlog, and at the end a flag of approval, which no longer counts. Its row begins
 * with the follow's options, whereas later rows begin with an empty text.
 */
record ConvertFollowRows() implements TableMigration {

    @Override
    public int format() {
        return 13;
    }

    @Override
    public void convert(KeyTables tables) {
        KeyTables.rewrite(tables.openConcealed("follows"), ConvertFollowRows::converted);
    }

    private static Optional<byte[]> converted(byte[] row) {
        ByteReader in = new ByteReader(row);
        String options = RolloutCodec.readText(in);
        if (options.isEmpty()) {
            return Optional.empty();
        }
        ByteWriter out = new ByteWriter();
        RolloutCodec.writeText("", out);
        RolloutCodec.writeText(options, out);
        out.u8(in.u8());
        RolloutCodec.write(readState(in), out);
        return Optional.of(out.toArray());
    }

    private static RolloutState readState(ByteReader in) {
        RolloutState.Seen seen = new RolloutState.Seen(
                in.bytes32(), new ZoneVersion(in.u32(), in.u32()), 0, in.i64(), in.i64(), Optional.empty());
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
                        new Release.Details(
                                RolloutCodec.readText(in), RolloutCodec.readText(in), RolloutCodec.readText(in))))
                : Optional.empty();
    }
}
