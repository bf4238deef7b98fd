package org.nonos.mesh.ctl.command.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.proof.groth16.Groth16Proof;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.proof.groth16.ProofFiles.Kind;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Groth16 proofs that other programs made, for any circuit; no node is asked. */
@Command(
        name = "proof",
        mixinStandardHelpOptions = true,
        description =
                "Verifies Groth16 proofs over BLS12-381 that snarkjs or arkworks made; mesh receipt is for receipts.",
        subcommands = ProofCommand.Verify.class)
public final class ProofCommand {

    private ProofCommand() {}

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = {
                "Verifies a proof under a key; exit status 0 only if it holds. Whoever knows the key's secrets can prove",
                "anything: check where the key comes from. Each file is snarkjs' JSON, or what arkworks",
                "(ark-bls12-381 0.4 or later) serializes, compressed or not, as bytes, hexadecimal digits or base64."
            })
    static final class Verify implements Callable<Integer> {

        @Parameters(
                index = "0",
                paramLabel = "KEY",
                description = "verification_key.json, or a serialized VerifyingKey")
        Path key = Path.of("");

        @Parameters(index = "1", paramLabel = "PROOF", description = "proof.json, or a serialized Proof")
        Path proof = Path.of("");

        @Parameters(
                index = "2",
                paramLabel = "INPUTS",
                description = "public.json, or serialized public inputs, with or without their count")
        Path inputs = Path.of("");

        @Option(names = "--json", description = "print the answer as JSON")
        boolean json;

        @Override
        public Integer call() {
            List<Path> paths = List.of(key, proof, inputs);
            List<byte[]> files = paths.stream().map(Verify::bytes).toList();
            GeneralKey known = read(paths, files, 0, ProofFiles::readKey);
            Groth16Proof claimed = read(paths, files, 1, ProofFiles::readProof);
            List<Scalar> numbers = read(paths, files, 2, ProofFiles::readInputs);
            boolean valid = known.verify(claimed, numbers);
            show(valid, numbers.size() == known.publicInputs() ? "" : miscounted(known.publicInputs(), numbers.size()));
            return valid ? ExitCode.OK : ExitCode.FAILED;
        }

        private static String miscounted(int wanted, int found) {
            return "the key takes " + wanted + (wanted == 1 ? " input" : " inputs") + ", the file has " + found;
        }

        /** @param reason empty if the equation says it all */
        private void show(boolean valid, String reason) {
            if (json) {
                ObjectNode answer = JsonMapper.shared().createObjectNode().put("valid", valid);
                System.out.println((reason.isEmpty() ? answer : answer.put("reason", reason)).toPrettyString());
            } else {
                System.out.println((valid ? "valid" : "not valid") + (reason.isEmpty() ? "" : ": " + reason));
            }
        }

        private static <T> T read(
                List<Path> paths, List<byte[]> files, int place, Function<byte[], Decoded<T>> reader) {
            return switch (reader.apply(files.get(place))) {
                case Decoded.Ok<T>(T value) -> value;
                case Decoded.Refused<T>(String code, String detail) ->
                    throw new CtlFailure(
                            ExitCode.FAILED,
                            misplaced(paths, files, place)
                                    .orElse(paths.get(place) + " is refused: " + detail + " (" + code + ")"));
            };
        }

        /** What to say if the file is one of another kind. */
        private static Optional<String> misplaced(List<Path> paths, List<byte[]> files, int place) {
            List<Optional<Kind>> kinds = files.stream().map(ProofFiles::kind).toList();
            return kinds.get(place)
                    .map(kind -> Set.copyOf(kinds).size() == files.size() && !kinds.contains(Optional.<Kind>empty())
                            ? "these look swapped: " + paths.get(place) + " holds " + kind.title()
                                    + "; the order is KEY PROOF INPUTS"
                            : paths.get(place) + " holds " + kind.title() + "; the order is KEY PROOF INPUTS");
        }

        private static byte[] bytes(Path file) {
            try (InputStream in = Files.newInputStream(file)) {
                return in.readNBytes(ProofFiles.MAX_BYTES + 1);
            } catch (IOException e) {
                throw new CtlFailure(ExitCode.NOT_FOUND, "there is no readable file " + file);
            }
        }
    }
}
