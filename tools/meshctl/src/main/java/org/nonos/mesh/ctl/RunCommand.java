package org.nonos.mesh.ctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.publish.ScannedStream;
import org.nonos.mesh.ctl.publish.Source;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Runs a program capsule. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description =
                "Runs a WebAssembly capsule in a sandbox. Output and exit status are the program's; 125 if it was stopped.")
final class RunCommand implements Callable<Integer> {

    private static final int MOST_INPUT_BYTES = 16 << 20;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Mixin
    CapsuleToRun capsule = new CapsuleToRun();

    @Parameters(
            index = "1..*",
            paramLabel = "ARG",
            description = "for the program; after -- they may begin with a dash")
    List<String> arguments = List.of();

    @Option(
            names = "--input",
            paramLabel = "FILE",
            description = "its standard input, at most 16 MiB; - is that of this command")
    @Nullable
    Path input;

    @Option(names = "--receipt", description = "attest the run; this publishes its arguments and input")
    boolean receipt;

    @Override
    public Integer call() throws IOException {
        byte[] bytes = input == null ? new byte[0] : read(input);
        try (NodeClient client = node.connect()) {
            RunOptions options = new RunOptions(arguments, capsule.allowed, null, null);
            Answer<RunJson> run = client.exchange(RunApi.start(capsule.fetch(client), bytes, options));
            while (run.value().state().equals("running")) {
                run = client.exchange(RunApi.await(run.value().runId()));
            }
            return report(client, run.value(), run.json().asObject());
        }
    }

    private int report(NodeClient client, RunJson run, ObjectNode json) throws IOException {
        CapsuleOutput.print(client, RunApi.output(run.runId()), node.json ? System.err : System.out);
        CapsuleOutput.print(client, RunApi.errors(run.runId()), System.err);
        if (run.failure() != null) {
            throw new CtlFailure(ExitCode.STOPPED, "the program was stopped: " + run.failure());
        }
        if (receipt) {
            Answer<ReceiptJson> attested = client.exchange(RunApi.attest(run.runId()));
            json.set("receipt", attested.json());
            System.err.println("receipt  " + attested.value().receiptId());
        }
        node.show(System.out, json, () -> {});
        return Objects.requireNonNullElse(run.exitCode(), 0);
    }

    /** A receipt publishes the input. */
    private InputStream open(Path file) throws IOException {
        if (receipt) {
            return ScannedStream.open(file, node.secrets());
        }
        return file.equals(Source.STANDARD_INPUT) ? System.in : Files.newInputStream(file);
    }

    private byte[] read(Path file) {
        try (InputStream in = open(file)) {
            byte[] bytes = in.readNBytes(MOST_INPUT_BYTES + 1);
            if (bytes.length > MOST_INPUT_BYTES) {
                throw new CtlFailure(ExitCode.FAILED, file + " is too long: a run's input has at most 16 MiB");
            }
            return bytes;
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }
}
