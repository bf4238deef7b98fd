package org.nonos.mesh.ctl.command.proof;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.OpenValues;
import org.nonos.mesh.proof.attached.ZkvmReleases;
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

/** Verifies a circuit's or a zkVM's proof, and on request its binding to a file. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = {
            "Verifies a Groth16 proof over BN254 or BLS12-381. The exit status is 0 only if the proof holds.",
            "Whoever knows a key's setup secrets can prove anything, so check where the key comes from.",
            "Formats are recognised by their content, and binary files may be hexadecimal text or base64."
        })
final class ProofVerifyCommand implements Callable<Integer> {

    /** With these codes, a zkVM's files could be read, so the answer is a verdict and not an error. */
    private static final Set<String> VERDICTS = Set.of(
            AttachedProofVerifier.FALSE_PROOF,
            AttachedProof.OTHER_CONTENT,
            "other-program",
            "revoked-release",
            "fake-proof",
            "failed-run",
            "bad-point");

    @Parameters(
            arity = "1..3",
            paramLabel = "FILE",
            description =
                    "For a circuit, give KEY PROOF INPUTS, or KEY PROOF if the proof contains its inputs. For RISC Zero and"
                            + " SP1, give PROOF or PROOF JOURNAL.")
    List<Path> files = new ArrayList<>();

    @Option(names = "--content", paramLabel = "FILE", description = "Also check that the proof is bound to this file.")
    @Nullable
    Path content;

    @Mixin
    BindingOptions binding = new BindingOptions();

    @Option(names = "--json", description = "Print the answer as JSON.")
    boolean json;

    @Override
    public Integer call() {
        List<UserFile> given = files.stream().map(ProofArguments::file).toList();
        boolean hasKey = given.size() == 3
                || (given.size() == 2
                        && binding.program == null
                        && CircuitFiles.areKeyAndProof(given.getFirst(), given.getLast()));
        return hasKey ? verifyCircuit(given) : verifyProgram(given);
    }

    private int verifyCircuit(List<UserFile> given) {
        refuseIf(
                binding.program != null || binding.journal != null,
                "--program and --journal describe a zkVM's proof, which takes no key and no inputs");
        refuseIf(
                binding.hashInputs != null && content == null,
                "--hash-inputs needs --content, the file that the proof is about");
        String order = "the order is KEY PROOF INPUTS";
        CircuitProof proof = ProofArguments.orFail(
                given.size() == 2
                        ? CircuitFiles.read(given.get(0), given.get(1), order)
                        : CircuitFiles.read(given.get(0), given.get(1), given.get(2), order));
        if (new AttachedProofVerifier().verify(proof)
                instanceof Decoded.Refused<CircuitProof>(String code, String detail)) {
            String hint = CircuitFiles.hasNamedInputs(given.getLast())
                    ? "check that the fields of the inputs still have the order that gnark wrote"
                    : "";
            return notValid(code.equals(AttachedProofVerifier.FALSE_PROOF) ? hint : detail);
        }
        if (content == null) {
            print(answer(true), "valid");
            return ExitCode.OK;
        }
        return show(
                ProofSource.bind(proof, binding.hashInputs, ProofArguments.sha256(content)), ZkvmReleases.builtIn());
    }

    private int verifyProgram(List<UserFile> given) {
        refuseIf(
                binding.hashInputs != null,
                "--hash-inputs describes a circuit's proof, which takes three files: KEY PROOF INPUTS");
        refuseIf(binding.journal != null && files.size() == 2, "give the journal only once");
        ZkvmReleases table = ProofArguments.releases(binding.releases);
        ProofSource source = new ProofSource(
                given.getFirst(),
                null,
                null,
                null,
                binding.program,
                given.size() == 2 ? given.get(1) : ProofArguments.optionalFile(binding.journal));
        return show(
                content == null ? source.verifyJournal(table) : source.attachTo(ProofArguments.sha256(content), table),
                table);
    }

    private int show(Decoded<AttachedProof> result, ZkvmReleases table) {
        if (result instanceof Decoded.Refused<AttachedProof>(String code, String detail) && VERDICTS.contains(code)) {
            return notValid(detail);
        }
        AttachedProof proof = ProofArguments.orFail(result);
        String release = ProofArguments.orFail(table.accept(proof));
        ObjectNode answer = answer(true)
                .put("name", proof.name().toString())
                .put("sha256", proof.contentHash().hex());
        print(
                release.isEmpty() ? answer : answer.put("release", release),
                "valid: " + proof.name() + (release.isEmpty() ? "" : " (" + release + ")"));
        if (!json) {
            OpenValues.warning(proof).ifPresent(it -> System.err.println("note: " + it));
        }
        return ExitCode.OK;
    }

    private int notValid(String reason) {
        print(
                reason.isEmpty() ? answer(false) : answer(false).put("reason", reason),
                reason.isEmpty() ? "not valid" : "not valid: " + reason);
        return ExitCode.FAILED;
    }

    private void print(ObjectNode answer, String text) {
        System.out.println(json ? answer.toPrettyString() : text);
    }

    private static ObjectNode answer(boolean valid) {
        return JsonMapper.shared().createObjectNode().put("valid", valid);
    }

    private static void refuseIf(boolean wrong, String message) {
        if (wrong) {
            throw new CtlFailure(ExitCode.USAGE, message);
        }
    }
}
