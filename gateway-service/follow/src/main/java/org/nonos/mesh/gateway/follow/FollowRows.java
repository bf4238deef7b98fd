package org.nonos.mesh.gateway.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneVersion;
import org.nonos.mesh.zone.follow.LabelName;

/** The stored form of a {@link FollowState}. */
final class FollowRows {

    static final RowFormat<FollowState> FORMAT = new RowFormat<>(FollowRows::write, FollowRows::read);

    private FollowRows() {}

    static Bytes32 key(LabelName name) {
        return Hashes.domain("follow", name.text().getBytes(UTF_8));
    }

    private static void write(FollowState state, ByteWriter out) {
        FollowState.Seen seen = state.seen();
        writeText(String.join(" ", state.spec().secretWords()), out);
        out.u8(state.declared() ? 1 : 0);
        out.bytes32(seen.zone()).u32(seen.version().epoch()).u32(seen.version().revision());
        out.i64(seen.expiresAtMillis()).i64(seen.confirmedAtMillis());
        writeRelease(state.wanted(), out);
        out.i64(state.switchAtMillis());
        writeRelease(state.running(), out);
        writeRelease(state.installed().previous(), out);
        out.i64(state.installed().sinceMillis()).u8(state.installed().approved() ? 1 : 0);
    }

    private static FollowState read(ByteReader in) {
        return new FollowState(
                FollowSyntax.entry(List.of(readText(in).split(" "))),
                in.flag(),
                new FollowState.Seen(in.bytes32(), new ZoneVersion(in.u32(), in.u32()), in.i64(), in.i64()),
                readRelease(in),
                in.i64(),
                new FollowState.Installed(readRelease(in), readRelease(in), in.i64(), in.flag()));
    }

    private static void writeRelease(Optional<Release> release, ByteWriter out) {
        out.u8(release.isPresent() ? 1 : 0);
        release.ifPresent(it -> {
            out.bytes32(it.zone()).u32(it.revision()).bytes32(it.capsule());
            writeText(it.details().series(), out);
            writeText(it.details().version(), out);
            writeText(it.details().kind(), out);
        });
    }

    private static Optional<Release> readRelease(ByteReader in) {
        return in.flag()
                ? Optional.of(new Release(
                        in.bytes32(),
                        in.u32(),
                        in.bytes32(),
                        new Release.Details(readText(in), readText(in), readText(in))))
                : Optional.empty();
    }

    private static void writeText(String text, ByteWriter out) {
        out.var(text.getBytes(UTF_8));
    }

    private static String readText(ByteReader in) {
        return new String(in.var(RowFormat.MAX_LENGTH), UTF_8);
    }
}
