package org.nonos.mesh.capsule;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What an <i>executed</i> receipt names: a run that anybody can repeat. It travels as a capsule; docs/spec/runs.md has its bytes.
 *
 * @param inputCapsule holds an input longer than {@link #MOST_INLINE_BYTES}; otherwise zeros, and the input is here
 */
public record RunRecord(Bytes32 program, Invocation invocation, Bytes32 inputCapsule, byte[] input, RunDigest digest) {
    /** The rules of rewriter and WASI. Whoever changes what a module can observe takes the next number. */
    public static final int PROFILE = 1;

    /** A record's capsule is named so, and then by its program's id. */
    public static final String NAME_PREFIX = "run/";

    public static final int MOST_INLINE_BYTES = 65_536;
    public static final int MOST_BYTES = 2 * MOST_INLINE_BYTES;

    /** The only encoding of this record. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter().u8(PROFILE).bytes32(program);
        invocation.write(out);
        return out.bytes32(inputCapsule)
                .u32(input.length)
                .bytes(input)
                .bytes32(digest.output())
                .bytes32(digest.errors())
                .u32(Integer.toUnsignedLong(digest.exitCode()))
                .u63(digest.steps())
                .bytes32(digest.memory())
                .toArray();
    }

    /** @param bytes from anyone */
    public static Decoded<RunRecord> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        if (in.u8() != PROFILE || bytes.length > MOST_BYTES) {
            return Decoded.refused("unknown-profile", "it is no run record of profile " + PROFILE);
        }
        RunRecord record = new RunRecord(
                in.bytes32(),
                Invocation.read(in),
                in.bytes32(),
                in.bytes(Invocation.atMost(in, MOST_INLINE_BYTES)),
                new RunDigest(in.bytes32(), in.bytes32(), (int) in.u32(), in.u63(), in.bytes32()));
        if (record.input.length > 0 && !record.inputCapsule.equals(Bytes32.ZERO)) {
            in.fail("two-inputs", "it names two inputs");
        }
        return in.finish(() -> record);
    }
}
