package org.nonos.mesh.ctl.command.proof;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which a user attaches her own proof to a capsule. */
public final class ProofOptions {

    @Option(
            names = "--proof",
            paramLabel = "FILE",
            description = "Attach this Groth16 proof of snarkjs, gnark, arkworks, ZoKrates, RISC Zero or SP1.")
    @Nullable
    Path proof;

    @Option(names = "--key", paramLabel = "FILE", description = "The verifying key of a circuit's proof.")
    @Nullable
    Path key;

    @Option(
            names = "--inputs",
            paramLabel = "FILE",
            description = "The public inputs of a circuit's proof, unless its file contains them.")
    @Nullable
    Path inputs;

    @Mixin
    BindingOptions binding = new BindingOptions();

    public boolean isGiven() {
        return Stream.of(proof, key, inputs, binding.hashInputs, binding.program, binding.journal, binding.releases)
                .anyMatch(Objects::nonNull);
    }

    /** Returns the verified proof for this file, or empty if no option was given. */
    public Optional<AttachedProof> attachTo(Path content) {
        return isGiven() ? attachTo(ProofArguments.sha256(content)) : Optional.empty();
    }

    /** Returns the verified proof for the content with this SHA-256, or empty if no option was given. */
    public Optional<AttachedProof> attachTo(Bytes32 sha256) {
        if (!isGiven()) {
            return Optional.empty();
        }
        if (proof == null) {
            throw new CtlFailure(ExitCode.USAGE, "these options describe a proof, so name its file with --proof");
        }
        ProofSource source = new ProofSource(
                ProofArguments.file(proof),
                ProofArguments.optionalFile(key),
                ProofArguments.optionalFile(inputs),
                binding.hashInputs,
                binding.program,
                ProofArguments.optionalFile(binding.journal));
        return Optional.of(ProofArguments.orFail(source.attachTo(sha256, ProofArguments.releases(binding.releases))));
    }
}
