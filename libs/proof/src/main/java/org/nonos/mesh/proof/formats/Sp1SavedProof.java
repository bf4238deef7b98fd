package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Reads the bincode file that SP1's {@code proof.save} writes. It holds the kind of proof, two or five inputs as decimal
 * texts, the proof twice as hexadecimal text, the hash of the release's key, and the public values. The rest is ignored.
 */
final class Sp1SavedProof {

    private static final int PLONK = 2;
    private static final int GROTH16 = 3;
    private static final int MAX_INPUTS = 5;
    private static final Pattern INPUT = Pattern.compile("[0-9]{1,77}");

    private Sp1SavedProof() {}

    /** Returns empty for a file of another layout. */
    static Optional<ZkvmFile> read(byte[] file) {
        ByteReader in = new ByteReader(file);
        int kind = Integer.reverseBytes((int) in.u32());
        String program = text(in);
        if ((kind != PLONK && kind != GROTH16) || !INPUT.matcher(program).matches()) {
            return Optional.empty();
        }
        if (kind == PLONK) {
            throw Refusal.notGroth16("PLONK", ZkvmFile.ASK_FOR_GROTH16);
        }
        String proof = program;
        for (int i = 0; i < MAX_INPUTS && INPUT.matcher(proof).matches(); i++) {
            proof = text(in);
        }
        // The second copy of the proof is in gnark's layout, and is not needed.
        counted(in);
        byte[] prefix = Arrays.copyOf(in.bytes32().toArray(), ZkvmFile.PREFIX_BYTES);
        byte[] publicValues = counted(in);
        if (in.failed()) {
            throw new Refusal(
                    "truncated", "it begins like a proof that SP1 saved, but it ends too early. Copy it again");
        }
        if (proof.isEmpty()) {
            throw Refusal.fake();
        }
        byte[] seal = new ByteWriter()
                .bytes(prefix)
                .bytes(Refusal.unwrap(SavedBytes.parse(proof)))
                .toArray();
        return Optional.of(new ZkvmFile(
                seal, Optional.of(Bytes32.of(Bn254.bytes(new BigInteger(program)))), Optional.of(publicValues)));
    }

    private static String text(ByteReader in) {
        return new String(counted(in), StandardCharsets.US_ASCII);
    }

    private static byte[] counted(ByteReader in) {
        return in.bytes(Math.clamp(Long.reverseBytes(in.i64()), -1, Integer.MAX_VALUE));
    }
}
