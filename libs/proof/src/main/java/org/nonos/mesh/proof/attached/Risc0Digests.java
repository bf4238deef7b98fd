package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Computes the tagged SHA-256 digests with which RISC Zero describes a program's run. */
public final class Risc0Digests {

    private Risc0Digests() {}

    /** Returns the digest of a machine's state. A program's image id is the digest of its first state. */
    public static Bytes32 systemState(Bytes32 memoryRoot, int programCounter) {
        return tagged("risc0.SystemState", List.of(memoryRoot), programCounter);
    }

    /** The claim says that the program wrote the journal and halted with status 0, with no open assumptions. */
    static Bytes32 claim(Bytes32 imageId, Bytes32 journalHash) {
        Bytes32 output = tagged("risc0.Output", List.of(journalHash, Bytes32.ZERO));
        return tagged("risc0.ReceiptClaim", List.of(Bytes32.ZERO, imageId, systemState(Bytes32.ZERO, 0), output), 0, 0);
    }

    static List<BigInteger> inputs(Bytes32 controlRoot, Bytes32 claim, Bytes32 controlId) {
        return List.of(
                littleEndian(controlRoot, 0, 16),
                littleEndian(controlRoot, 16, 32),
                littleEndian(claim, 0, 16),
                littleEndian(claim, 16, 32),
                littleEndian(controlId, 0, 32));
    }

    private static Bytes32 tagged(String tag, List<Bytes32> digests, int... words) {
        ByteWriter out = new ByteWriter().bytes32(Hashes.sha256(tag.getBytes(StandardCharsets.US_ASCII)));
        digests.forEach(out::bytes32);
        for (int word : words) {
            out.u32(Integer.toUnsignedLong(Integer.reverseBytes(word)));
        }
        return Hashes.sha256(out.u8(digests.size()).u8(0).toArray());
    }

    private static BigInteger littleEndian(Bytes32 digest, int from, int to) {
        byte[] reversed = new byte[to - from];
        for (int i = 0; i < reversed.length; i++) {
            reversed[i] = (byte) digest.at(to - 1 - i);
        }
        return new BigInteger(1, reversed);
    }
}
