package org.nonos.mesh.proof.formats;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.Zkvm;
import org.nonos.mesh.proof.attached.ZkvmRelease;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.attached.ZkvmSeal;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A zkVM's proof file holds the seal with its prefix and, in some formats, the program's id and the journal. */
final class ZkvmFile {

    static final int PREFIX_BYTES = 4;
    static final int POINTS_BYTES = 256;

    private static final int SHORT_SEAL_BYTES = PREFIX_BYTES + POINTS_BYTES;

    /** From version 6 on, SP1 puts the exit code, the recursion root and a nonce before the points. */
    private static final int LONG_SEAL_BYTES = SHORT_SEAL_BYTES + 3 * Bytes32.LENGTH;

    private static final Set<Integer> PLONK_SEAL_BYTES = Set.of(868, 964);
    private static final int FAKE_PREFIX = 0xffffffff;
    private static final int MIN_STARK_BYTES = 100_000;

    static final String ASK_FOR_GROTH16 = "Prove with ProverOpts::groth16() in RISC Zero, or with .groth16() in SP1";

    private final byte[] seal;
    final Optional<Bytes32> program;
    final Optional<byte[]> journal;

    ZkvmFile(byte[] seal, Optional<Bytes32> program, Optional<byte[]> journal) {
        if (seal.length >= PREFIX_BYTES && ByteBuffer.wrap(seal).getInt() == FAKE_PREFIX) {
            throw Refusal.fake();
        }
        if (PLONK_SEAL_BYTES.contains(seal.length)) {
            throw Refusal.notGroth16("PLONK", ASK_FOR_GROTH16);
        }
        if (seal.length != SHORT_SEAL_BYTES && seal.length != LONG_SEAL_BYTES) {
            throw wrongLength(seal.length);
        }
        this.seal = seal;
        this.program = program;
        this.journal = journal;
    }

    static ZkvmFile read(UserFile file) {
        if (file.isTooLong()) {
            throw wrongLength(UserFile.MAX_BYTES);
        }
        return file.json().map(ZkvmJson::read).orElseGet(() -> {
            byte[] bytes = Refusal.unwrap(SavedBytes.decode(file.bytes()));
            return Sp1SavedProof.read(bytes).orElseGet(() -> new ZkvmFile(bytes, Optional.empty(), Optional.empty()));
        });
    }

    /** Tells whether a file certainly comes from a zkVM. The length of a seal alone could be an accident. */
    static boolean isRecognised(UserFile file) {
        return Refusal.catching(() -> read(file))
                .asOptional()
                .filter(found -> found.journal.isPresent()
                        || !ZkvmReleases.builtIn()
                                .find(found.prefix())
                                .refusalCode()
                                .equals("unknown-release"))
                .isPresent();
    }

    int prefix() {
        return ByteBuffer.wrap(seal).getInt();
    }

    ZkvmSeal sealOf(ZkvmRelease.Accepted release) {
        boolean isLong = release.zkvm() == Zkvm.SP1 && !release.constants().isEmpty();
        if (isLong != (seal.length == LONG_SEAL_BYTES)) {
            throw new Refusal(
                    "wrong-length", "the proof has the wrong length for " + release.title() + ". Save it again");
        }
        if (isLong && !word(0).equals(Bytes32.ZERO)) {
            throw failedRun();
        }
        PublicBytes points = PublicBytes.of(Arrays.copyOfRange(seal, seal.length - POINTS_BYTES, seal.length));
        return new ZkvmSeal(prefix(), release.key(), isLong ? List.of(word(1), word(2)) : release.constants(), points);
    }

    static Refusal failedRun() {
        return new Refusal("failed-run", "the proven program did not end with status 0. Prove a run that succeeds");
    }

    private Bytes32 word(int index) {
        int from = PREFIX_BYTES + index * Bytes32.LENGTH;
        return Bytes32.of(Arrays.copyOfRange(seal, from, from + Bytes32.LENGTH));
    }

    private static Refusal wrongLength(int length) {
        if (length == 0) {
            return new Refusal(
                    "fake-proof", "the proof is empty, like the fake proofs of SP1_PROVER=mock. Use a real prover");
        }
        if (length >= MIN_STARK_BYTES) {
            return new Refusal(
                    "bad-protocol",
                    "it is as large as a STARK proof, and only Groth16 is verified. " + ASK_FOR_GROTH16
                            + ", and save the seal by itself");
        }
        return new Refusal(
                "wrong-length",
                "it has " + Plurals.count(length, "byte") + ", but a zkVM's Groth16 proof has " + SHORT_SEAL_BYTES
                        + " or "
                        + LONG_SEAL_BYTES
                        + ". Save encode_seal(&receipt) or the receipt as JSON in RISC Zero, or proof.bytes() in SP1");
    }
}
