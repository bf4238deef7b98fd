package org.nonos.mesh.ctl.command.proof;

import picocli.CommandLine.Command;

/** Works with Groth16 proofs that other programs made. These verbs need no node. */
@Command(
        name = "proof",
        mixinStandardHelpOptions = true,
        description = "Verifies and names the Groth16 proofs of snarkjs, gnark, arkworks, ZoKrates, RISC Zero and SP1.",
        subcommands = {ProofVerifyCommand.class, ProofIdCommand.class})
public final class ProofCommand {

    private ProofCommand() {}
}
