package org.nonos.mesh.apps.sharing.zone.message;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A chunk of a pack with all that proves it against the capsule id. It has the same size and form on the wire and on disk.
 *
 * @param bytes the padded proof, then the padded content; never changed
 */
public record PackChunk(byte[] bytes) {
    public static final int PROOF_BYTES = 1_024;
    public static final int BYTES = PROOF_BYTES + ShardLayout.CHUNK_BYTES;

    /** The chunks of a pack of 1 GiB. */
    public static final int MAX_PER_PACK = 16_384;

    /** @param neighbours the hashes of the generation's other shards */
    public record Proof(int contentBytes, byte[] manifest, List<Bytes32> neighbours, List<Bytes32> path) {
        /** Padded to {@link #PROOF_BYTES}. */
        public byte[] encode() {
            ByteWriter out = new ByteWriter(PROOF_BYTES).u32(contentBytes).var(manifest);
            Fields.writeList(out, neighbours, out::bytes32);
            Fields.writeList(out, path, out::bytes32);
            return Arrays.copyOf(out.toArray(), PROOF_BYTES);
        }
    }

    public PackChunk {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a chunk with its proof has " + BYTES + " bytes");
        }
    }

    Decoded<Proof> proof() {
        ByteReader in = new ByteReader(bytes, 0, PROOF_BYTES);
        Proof proof = new Proof(
                Fields.readCount(in, ShardLayout.CHUNK_BYTES),
                in.var(Manifest.MAX_BYTES),
                Fields.readList(in, Coding.MAX_SHARDS - 1, in::bytes32),
                Fields.readList(in, ShardTree.MAX_PATH, in::bytes32));
        if (!isZero(in.bytes(in.remaining()))
                || !isZero(Arrays.copyOfRange(bytes, PROOF_BYTES + proof.contentBytes(), BYTES))) {
            in.fail("bad-padding", "the padding is not zero");
        }
        return in.finish(() -> proof);
    }

    private static boolean isZero(byte[] padding) {
        return Arrays.equals(padding, new byte[padding.length]);
    }

    /** Only of a verified chunk. */
    public byte[] content() {
        return Arrays.copyOfRange(
                bytes, PROOF_BYTES, PROOF_BYTES + ByteBuffer.wrap(bytes).getInt());
    }

    /** Only of a verified chunk. */
    public Manifest manifest() {
        return proof().then(proof -> Manifest.decode(proof.manifest()))
                .asOptional()
                .orElseThrow();
    }
}
