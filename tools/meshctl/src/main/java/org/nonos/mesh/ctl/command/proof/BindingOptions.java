package org.nonos.mesh.ctl.command.proof;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** These options say how a proof is bound to its content. Publishing, naming and verifying share them. */
final class BindingOptions {

    @Option(names = "--hash-inputs", paramLabel = "I,J", description = ProofArguments.HASH_INPUTS_HELP)
    @Nullable
    String hashInputs;

    @Option(names = "--program", paramLabel = "NAME", description = ProofArguments.PROGRAM_HELP)
    @Nullable
    String program;

    @Option(names = "--journal", paramLabel = "FILE", description = ProofArguments.JOURNAL_HELP)
    @Nullable
    Path journal;

    @Option(names = "--releases", paramLabel = "FILE", description = ProofArguments.RELEASES_HELP)
    @Nullable
    Path releases;
}
