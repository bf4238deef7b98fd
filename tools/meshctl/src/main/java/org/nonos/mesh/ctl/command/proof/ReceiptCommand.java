package org.nonos.mesh.ctl.command.proof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.receipt.EncodedJson;
import org.nonos.mesh.admin.receipt.MadeReceiptJson;
import org.nonos.mesh.admin.receipt.NewReceiptJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.receipt.VerdictJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.ShortIds;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.proof.export.ReceiptExport;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** One proof receipt: make it, verify it, show what it is worth, take it in from elsewhere. */
@Command(
        name = "receipt",
        mixinStandardHelpOptions = true,
        description = "Creates, verifies, shows, imports and exports proof receipts. To list them, use mesh receipts.",
        subcommands = {
            ReceiptCommand.Prove.class,
            ReceiptCommand.Verify.class,
            ReceiptCommand.Show.class,
            ReceiptCommand.Import.class,
            ReceiptCommand.Export.class
        })
public final class ReceiptCommand {

    private ReceiptCommand() {}

    @Command(
            name = "prove",
            mixinStandardHelpOptions = true,
            description = "Creates a receipt in which this node attests something about a capsule. The receipt is"
                    + " anonymous if the node belongs to a ring (see mesh trust rings). If it cannot be anonymous just now,"
                    + " the command ends with status 75.")
    static final class Prove implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Option(
                names = "--capsule",
                required = true,
                paramLabel = "CAPSULE",
                description = "The capsule's id, which has 64 hexadecimal digits.")
        String capsuleId = "";

        @Option(
                names = "--kind",
                required = true,
                paramLabel = "KIND",
                description =
                        "What this node attests that it did with the capsule: executed, host-run, published, relayed or seeded.")
        String kind = "";

        @Option(names = "--named", description = "Create a receipt that names this node, even if it belongs to a ring.")
        boolean named;

        @Option(names = "--anonymous", description = "Fail instead of naming this node if it belongs to no ring.")
        boolean anonymous;

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description = "Also write the receipt's bytes to this file.")
        @Nullable
        Path output;

        @Override
        public Integer call() {
            if (named && anonymous) {
                throw new CtlFailure(ExitCode.USAGE, "--named and --anonymous cannot be combined; give one of them");
            }
            try (NodeClient client = node.connect()) {
                Answer<MadeReceiptJson> made = client.exchange(ReceiptApi.prove(new NewReceiptJson(
                        id(capsuleId).orElse(capsuleId),
                        TypedText.word(kind).toLowerCase(Locale.ROOT),
                        named || anonymous ? Boolean.valueOf(anonymous) : null)));
                ReceiptJson receipt = made.value().receipt();
                if (output != null) {
                    write(output, receipt.encoded());
                }
                node.show(System.out, made, answer -> {
                    print(receipt);
                    System.out.printf("proved    in %.1f ms%n", answer.provingMillis());
                });
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = "Verifies a receipt, and exits with status 0 only if it is valid. An exported receipt"
                    + " can be verified without a node.")
    static final class Verify implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(
                paramLabel = "FILE|ID",
                description = "A file that contains a receipt, or the id of a stored receipt.")
        String subject = "";

        @Option(
                names = "--key",
                paramLabel = "FINGERPRINT",
                description = "The fingerprint of the verifying key that you trust. It is needed for an exported"
                        + " Groth16 receipt.")
        String key = "";

        @Override
        public Integer call() {
            Optional<ReceiptFile.Content> file =
                    Optional.of(Path.of(subject)).filter(Files::exists).map(ReceiptFile::read);
            Optional<ReceiptExport> export = file.flatMap(ReceiptFile.Content::export);
            if (export.isPresent()) {
                return OfflineVerification.run(export.get(), TypedId.parse(key).asOptional(), node);
            }
            try (NodeClient client = node.connect()) {
                String encoded = file.map(it -> HexFormat.of().formatHex(it.receipt()))
                        .orElseGet(() -> encodedOf(client, subject));
                Answer<VerdictJson> verdict = client.exchange(ReceiptApi.verify(encoded));
                boolean valid = verdict.value().valid();
                node.show(System.out, verdict, answer -> {
                    System.out.printf(
                            "%s, in %.1f ms%n",
                            valid ? "valid" : "not valid: " + answer.reason(), answer.verifyingMillis());
                    if (answer.receipt() != null) {
                        print(answer.receipt());
                    }
                });
                return valid ? ExitCode.OK : ExitCode.FAILED;
            }
        }
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Shows a receipt, and explains what it proves and what it does not prove.")
    static final class Show implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(
                paramLabel = "RECEIPT",
                description = "The receipt's id or at least its first 8 digits, or a file that contains the receipt.")
        String subject = "";

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description = "Also write the receipt's bytes to this file.")
        @Nullable
        Path output;

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                Answer<ReceiptJson> receipt = receipt(client, subject);
                if (output != null) {
                    write(output, receipt.value().encoded());
                }
                node.show(System.out, receipt, ReceiptCommand::print);
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "import",
            mixinStandardHelpOptions = true,
            description = "Verifies a receipt from a file, stores it, and announces it to other nodes.")
    static final class Import implements Callable<Integer> {

        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(
                paramLabel = "FILE",
                description = "A file that contains the receipt as binary data, hexadecimal text, base64 or JSON.")
        String file = "";

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                node.show(
                        System.out,
                        client.exchange(ReceiptApi.importReceipt(encoded(Path.of(file)))),
                        ReceiptCommand::print);
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Writes a stored receipt and its ring of possible authors to a file that can be verified"
                    + " offline at any time.")
    static final class Export implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "RECEIPT", description = "The receipt's id, which has 64 hexadecimal digits.")
        String receiptId = "";

        @Option(
                names = {"-o", "--output"},
                required = true,
                paramLabel = "FILE",
                description = "The file to write.")
        Path output = Path.of("");

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                Answer<EncodedJson> answer =
                        client.exchange(ReceiptApi.export(id(receiptId).orElse(receiptId)));
                String encoded = Objects.requireNonNull(answer.value().encoded());
                write(output, encoded);
                String key = ReceiptExport.decode(HexFormat.of().parseHex(encoded))
                        .asOptional()
                        .flatMap(ReceiptExport::keyFingerprint)
                        .map(it -> " --key " + it.hex())
                        .orElse("");
                node.show(
                        System.out,
                        answer,
                        _ -> System.out.println("exported; to check it: mesh receipt verify " + output + key));
            }
            return ExitCode.OK;
        }
    }

    private static String encodedOf(NodeClient client, String subject) {
        return heldId(subject)
                .map(id -> client.send(ReceiptApi.show(id)).encoded())
                .orElseGet(() -> encoded(Path.of(subject)));
    }

    /** A file's is what the node reads in it once it has verified it. */
    private static Answer<ReceiptJson> receipt(NodeClient client, String subject) {
        Optional<String> id = heldId(subject)
                .or(() -> ShortId.of(subject)
                        .filter(_ -> !Files.exists(Path.of(subject)))
                        .map(digits -> ShortIds.expand(
                                client,
                                ReceiptApi.list(),
                                ReceiptJson::receiptId,
                                digits,
                                "receipt",
                                "mesh receipts")));
        if (id.isPresent()) {
            return client.exchange(ReceiptApi.show(id.get()));
        }
        if (!Files.exists(Path.of(subject))) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "\"" + subject + "\" is neither a file nor a receipt's id, which has 64 hexadecimal digits");
        }
        Answer<VerdictJson> verdict = client.exchange(ReceiptApi.verify(encoded(Path.of(subject))));
        if (!verdict.value().valid()) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "the receipt in " + subject + " is not valid: "
                            + verdict.value().reason());
        }
        return Answer.read(verdict.json().required("receipt"), ReceiptJson.class);
    }

    /** The id, if this is one and not the name of a file. */
    private static Optional<String> heldId(String subject) {
        return id(subject).filter(id -> !Files.exists(Path.of(subject)));
    }

    private static Optional<String> id(String typed) {
        return TypedId.parse(typed).asOptional().map(Bytes32::hex);
    }

    private static String encoded(Path file) {
        return HexFormat.of().formatHex(ReceiptFile.read(file).receipt());
    }

    private static void write(Path file, String encoded) {
        try {
            Files.write(file, HexFormat.of().parseHex(encoded));
        } catch (IOException e) {
            throw FileTrouble.writing(file, e);
        }
    }

    private static void print(ReceiptJson receipt) {
        String prover = receipt.prover();
        System.out.println("receipt   " + receipt.receiptId());
        System.out.println("kind      " + receipt.kind() + ", capsule "
                + Sizes.brief(receipt.capsuleId()) + ", cycle "
                + receipt.cycle() + " to "
                + receipt.expiresCycle());
        if (!receipt.evidenceId().isEmpty()) {
            System.out.println("evidence  capsule " + receipt.evidenceId());
        }
        System.out.println("system    " + receipt.system());
        System.out.println("made by   " + (prover.isEmpty() ? "an anonymous member of a ring" : prover));
        receipt.proves().forEach(sentence -> System.out.println("proves    " + sentence));
        receipt.doesNotProve().forEach(sentence -> System.out.println("not       " + sentence));
    }
}
