package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.AttachedProofJson;
import org.nonos.mesh.admin.capsule.ExportedProofJson;
import org.nonos.mesh.admin.capsule.ProofApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.CapsuleIds;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a capsule's proof as files, so that a reader can check it with a verifier other than ours. */
@Command(
        name = "export-proof",
        mixinStandardHelpOptions = true,
        description =
                "Writes a capsule's proof, key and public inputs as the three files that snarkjs verifies. It fetches no content.")
final class ProofExportCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "CAPSULE", description = CapsuleIds.HELP)
    String capsule = "";

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "DIR",
            description = "The folder for verification_key.json, public.json and proof.json. No file is overwritten.")
    Path folder = Path.of("");

    @Override
    public Integer call() throws IOException {
        try (NodeClient client = node.connect()) {
            Answer<ExportedProofJson> answer = export(client, CapsuleIds.resolve(client, capsule));
            write(answer.value());
            node.show(System.out, answer, exported -> print(exported.proof()));
        }
        return ExitCode.OK;
    }

    /** The first call also works with the read-only token. */
    private static Answer<ExportedProofJson> export(NodeClient client, String id) {
        try {
            return client.exchange(ProofApi.export(id, false));
        } catch (CtlFailure e) {
            if (e.exitCode() != ExitCode.NOT_FOUND && e.exitCode() != ExitCode.TRY_LATER) {
                throw e;
            }
            return client.exchange(ProofApi.export(id, true));
        }
    }

    private void write(ExportedProofJson exported) throws IOException {
        Map<Path, String> files = Map.of(
                folder.resolve("verification_key.json"), exported.keyFile(),
                folder.resolve("public.json"), exported.inputsFile(),
                folder.resolve("proof.json"), exported.proofFile());
        files.keySet().stream().sorted().filter(Files::exists).findFirst().ifPresent(file -> {
            throw new CtlFailure(ExitCode.FAILED, file + " exists already; name another folder with -o");
        });
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.writeString(file.getKey(), file.getValue(), StandardOpenOption.CREATE_NEW);
        }
    }

    private void print(AttachedProofJson proof) {
        if (proof.name() == null) {
            System.err.println("warning: whatever snarkjs says, the proof cannot be relied on: " + proof.problem());
        } else {
            System.out.println("proof    " + proof.name());
            System.out.println("sha256   " + proof.contentHash());
        }
        System.err.println("to check it, run this in " + folder
                + ": snarkjs groth16 verify verification_key.json public.json proof.json");
    }
}
