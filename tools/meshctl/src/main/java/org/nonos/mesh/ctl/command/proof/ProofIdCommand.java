package org.nonos.mesh.ctl.command.proof;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.HashInputs;
import org.nonos.mesh.proof.attached.OpenValues;
import org.nonos.mesh.proof.attached.ProofName;
import org.nonos.mesh.proof.formats.CircuitFiles;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.proof.formats.UserFile;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prints the name that a reader gives to {@code --require}. */
@Command(
        name = "id",
        mixinStandardHelpOptions = true,
        description = "Prints the name of a verifying key or of a zkVM's program, which readers give to --require.")
final class ProofIdCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "FILE",
            description = "A verifying key, a RISC Zero receipt as JSON, or an SP1 fixture or saved proof.")
    Path file = Path.of("");

    @Mixin
    BindingOptions binding = new BindingOptions();

    @Option(names = "--json", description = "Print the answer as JSON, with a key's curve and encoding.")
    boolean json;

    @Override
    public Integer call() {
        ProofSource source = new ProofSource(
                ProofArguments.file(file),
                null,
                null,
                null,
                binding.program,
                ProofArguments.optionalFile(binding.journal));
        ObjectNode answer = source.isFromZkvm() || binding.program != null || binding.journal != null
                ? program(source)
                : key(source.proof());
        System.out.println(json ? answer.toPrettyString() : answer.path("name").asString());
        if (!json && answer.has("warning")) {
            System.err.println("note: " + answer.path("warning").asString());
        }
        return ExitCode.OK;
    }

    private ObjectNode program(ProofSource source) {
        if (binding.hashInputs != null) {
            throw new CtlFailure(ExitCode.USAGE, file + " holds a zkVM's proof, so leave out --hash-inputs");
        }
        Decoded<AttachedProof> proof = source.verifyJournal(ProofArguments.releases(binding.releases));
        if (proof.refusalCode().equals(ProofSource.BAD_OPTIONS)) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    file
                            + " does not contain its program and journal. The name is risc0: followed by the image id, or sp1: followed by vk.bytes32()");
        }
        AttachedProof verified = ProofArguments.orFail(proof);
        ObjectNode answer = JsonMapper.shared()
                .createObjectNode()
                .put("name", verified.name().toString());
        OpenValues.warning(verified).ifPresent(warning -> answer.put("warning", warning));
        return answer;
    }

    private ObjectNode key(UserFile given) {
        CircuitKey key = ProofArguments.orFail(CircuitFiles.readKey(given).then(new AttachedProofVerifier()::check));
        ObjectNode answer = JsonMapper.shared().createObjectNode();
        if (binding.hashInputs != null) {
            HashInputs positions =
                    ProofArguments.orFail(HashInputs.parse(binding.hashInputs).then(typed -> typed.fitting(key)));
            ProofName name = new ProofName.OfCircuit(key.id(), positions);
            answer.put("name", name.toString());
            OpenValues.inputs(name, key).forEach(answer.putArray("openInputs")::add);
            OpenValues.warning(name, key).ifPresent(warning -> answer.put("warning", warning));
        } else if (!json) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "a key's name includes the two public inputs that hold the content's SHA-256. Give their positions, counted from 0, as in --hash-inputs 1,2");
        }
        return answer.put("key", key.id().hex())
                .put("curve", key.curve().title())
                .put("inputs", key.inputCount())
                .put("encoding", HexFormat.of().formatHex(key.encode()));
    }
}
