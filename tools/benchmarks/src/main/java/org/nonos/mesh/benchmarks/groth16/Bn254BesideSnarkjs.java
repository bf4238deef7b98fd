package org.nonos.mesh.benchmarks.groth16;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.benchmarks.Samples;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.proof.groth16.Snarkjs;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Measures the verification of the same BN254 proofs here and in snarkjs. They have five inputs, like a zkVM's. */
public final class Bn254BesideSnarkjs {

    private static final int PROOFS = 64;
    private static final int INPUTS = 5;

    private Bn254BesideSnarkjs() {}

    public static Report run() throws IOException, InterruptedException {
        TrapdoorKey key = TrapdoorKey.fromSeed(1, INPUTS);
        List<AttachedProof> proofs = IntStream.range(0, PROOFS)
                .mapToObj(i -> key.prove(Hashes.sha256(new byte[] {(byte) i})))
                .toList();
        AttachedProofVerifier verifier = new AttachedProofVerifier();
        double fresh = ours(() -> proofs.stream().map(proof -> new AttachedProofVerifier().verify(proof)));
        double prepared = ours(() -> proofs.stream().map(verifier::verify));
        double batched = ours(() -> verifier.verifyEach(proofs).stream());
        double theirs = theirs(proofs);
        return new Report(
                        "Groth16 over BN254, CPU time for each of " + PROOFS + " proofs, median round after warming up",
                        "",
                        "ours, one thread",
                        "snarkjs 0.7.6",
                        "theirs ÷ ours")
                .row(BesideSnarkjs.row("under a new key", fresh, theirs))
                .row(BesideSnarkjs.row("under a prepared key", prepared, theirs))
                .row(BesideSnarkjs.row("in a batch", batched, theirs));
    }

    private static double ours(Supplier<Stream<Decoded<AttachedProof>>> verdicts) {
        Runnable round = () -> require(verdicts.get().allMatch(Decoded::isOk));
        IntStream.range(1, BesideSnarkjs.ROUNDS).forEach(_ -> round.run());
        return BesideSnarkjs.medianMillis(1, round) / PROOFS;
    }

    private static double theirs(List<AttachedProof> proofs) throws IOException, InterruptedException {
        int rounds = 2 * BesideSnarkjs.ROUNDS;
        Path folder = Files.createTempDirectory("mesh-snarkjs-");
        try {
            Snarkjs snarkjs = new Snarkjs(folder);
            Optional<String> problem = snarkjs.fetch();
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
            List<Snarkjs.Answer> answers = snarkjs.verifyEach(
                    folder,
                    Collections.nCopies(rounds, proofs).stream()
                            .flatMap(List::stream)
                            .map(AttachedProof::equation)
                            .toList());
            require(answers.stream().allMatch(Snarkjs.Answer::valid));
            Samples measured = new Samples();
            answers.stream()
                    .gather(Gatherers.windowFixed(PROOFS))
                    .skip(BesideSnarkjs.ROUNDS)
                    .mapToDouble(round -> round.stream()
                                    .mapToDouble(Snarkjs.Answer::cpuMillis)
                                    .sum()
                            / PROOFS)
                    .forEach(measured::add);
            return measured.median();
        } finally {
            BesideSnarkjs.delete(folder);
        }
    }

    private static void require(boolean allValid) {
        if (!allValid) {
            throw new IllegalStateException("a valid proof was refused");
        }
    }
}
