package org.nonos.mesh.capsule;

import java.util.function.Supplier;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What an <i>executed</i> receipt names: a run that anybody can repeat. It travels as a capsule; docs/spec/runs.md has its bytes.
 *
 * @param inputCapsule holds an input longer than {@link #MOST_INLINE_BYTES}; otherwise zeros, and the input is here
 * @param filesCapsule holds the input files, as {@link RunFiles}; zeros if there are none
 */
public record RunRecord(
        Bytes32 program,
        Invocation invocation,
        Bytes32 inputCapsule,
        byte[] input,
        RunDigest digest,
        Bytes32 filesCapsule) {
    /** The number of the first {@link RunProfile}. A record's own profile is that of its invocation. */
    public static final int PROFILE = 1;

    /** A record's capsule is named so, and then by its program's id. */
    public static final String NAME_PREFIX = "run/";

    public static final int MOST_INLINE_BYTES = 65_536;
    public static final int MOST_BYTES = 2 * MOST_INLINE_BYTES;

    public RunRecord {
        if (invocation.profile() == RunProfile.V1
                && !(filesCapsule.equals(Bytes32.ZERO) && digest.files().equals(Bytes32.ZERO))) {
            throw new IllegalArgumentException("profile 1 has no input or output files");
        }
    }

    /** The only encoding of this record. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter().u8(invocation.profile().number()).bytes32(program);
        invocation.write(out);
        out.bytes32(inputCapsule)
                .u32(input.length)
                .bytes(input)
                .bytes32(digest.output())
                .bytes32(digest.errors())
                .u32(Integer.toUnsignedLong(digest.exitCode()))
                .u63(digest.steps())
                .bytes32(digest.memory());
        if (invocation.profile() != RunProfile.V1) {
            out.bytes32(digest.files()).bytes32(filesCapsule);
        }
        return out.toArray();
    }

    /** @param bytes from anyone */
    public static Decoded<RunRecord> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        RunProfile profile = RunProfile.read(in);
        if (in.failed() || bytes.length > MOST_BYTES) {
            return Decoded.refused("unknown-profile", "it is not a run record of profile 1 or 2");
        }
        Supplier<Bytes32> sinceV2 = () -> profile == RunProfile.V1 ? Bytes32.ZERO : in.bytes32();
        RunRecord record = new RunRecord(
                in.bytes32(),
                Invocation.read(in, profile),
                in.bytes32(),
                in.bytes(Invocation.atMost(in, MOST_INLINE_BYTES)),
                new RunDigest(in.bytes32(), in.bytes32(), (int) in.u32(), in.u63(), in.bytes32(), sinceV2.get()),
                sinceV2.get());
        if (record.input.length > 0 && !record.inputCapsule.equals(Bytes32.ZERO)) {
            in.fail("two-inputs", "it names two inputs");
        }
        return in.finish(() -> record);
    }
}
