package org.nonos.mesh.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/** The stored form of a {@link RolloutState}. The caller checks the reader for a failure. */
public final class RolloutCodec {
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_COMPANION = 2;
    private static final int MAX_TEXT_BYTES = 65_535;

    private RolloutCodec() {}

    public static void write(RolloutState state, ByteWriter out) {
        RolloutState.Seen seen = state.seen();
        out.u8(seen.companion().isPresent() ? FORMAT_WITH_COMPANION : FORMAT).bytes32(seen.zone());
        writeVersion(seen.version(), out);
        out.i64(seen.signedAtMillis()).i64(seen.expiresAtMillis()).i64(seen.confirmedAtMillis());
        seen.companion().ifPresent(it -> writeVersion(it.since(), out.bytes32(it.capsule())));
        out.u8(state.backlog().waiting().size());
        for (Backlog.Entry entry : state.backlog().waiting()) {
            writeRelease(entry.release(), out);
            out.i64(entry.dueAtMillis()).i64(entry.publishedCycle().orElse(-1));
        }
        out.u8(state.backlog().named().size());
        state.backlog().named().forEach(out::bytes32);
        for (Optional<Release> release : List.of(state.running(), state.previous())) {
            out.u8(release.isPresent() ? 1 : 0);
            release.ifPresent(it -> writeRelease(it, out));
        }
        out.i64(state.sinceMillis());
    }

    public static RolloutState read(ByteReader in) {
        int format = in.u8();
        if (format != FORMAT && format != FORMAT_WITH_COMPANION) {
            in.fail("unknown-format", "a later release has written it");
        }
        return new RolloutState(
                new RolloutState.Seen(
                        in.bytes32(),
                        readVersion(in),
                        in.i64(),
                        in.i64(),
                        in.i64(),
                        format == FORMAT
                                ? Optional.empty()
                                : Optional.of(new RolloutState.Pointer(in.bytes32(), readVersion(in)))),
                new Backlog(readList(in, RolloutCodec::readEntry), readList(in, ByteReader::bytes32)),
                in.flag() ? Optional.of(readRelease(in)) : Optional.empty(),
                in.flag() ? Optional.of(readRelease(in)) : Optional.empty(),
                in.i64());
    }

    private static <T> List<T> readList(ByteReader in, Function<ByteReader, T> element) {
        List<T> list = new ArrayList<>();
        for (int left = in.u8(); left > 0; left--) {
            list.add(element.apply(in));
        }
        return list;
    }

    private static Backlog.Entry readEntry(ByteReader in) {
        Release release = readRelease(in);
        long dueAtMillis = in.i64();
        long cycle = in.i64();
        return new Backlog.Entry(release, dueAtMillis, cycle < 0 ? OptionalLong.empty() : OptionalLong.of(cycle));
    }

    private static void writeRelease(Release release, ByteWriter out) {
        out.bytes32(release.zone()).bytes32(release.capsule());
        writeVersion(release.version(), out);
        Release.Details details = release.details();
        Stream.of(details.series(), details.version(), details.kind()).forEach(it -> writeText(it, out));
    }

    private static Release readRelease(ByteReader in) {
        Bytes32 zone = in.bytes32();
        Bytes32 capsule = in.bytes32();
        return new Release(
                zone, readVersion(in), capsule, new Release.Details(readText(in), readText(in), readText(in)));
    }

    private static void writeVersion(ZoneVersion version, ByteWriter out) {
        out.u32(version.epoch()).u32(version.revision());
    }

    /** A reader that has failed returns zeros, which are no valid version. */
    private static ZoneVersion readVersion(ByteReader in) {
        return new ZoneVersion(Math.max(1, in.u32()), Math.max(1, in.u32()));
    }

    public static void writeText(String text, ByteWriter out) {
        out.var(text.getBytes(UTF_8));
    }

    public static String readText(ByteReader in) {
        return new String(in.var(MAX_TEXT_BYTES), UTF_8);
    }
}
