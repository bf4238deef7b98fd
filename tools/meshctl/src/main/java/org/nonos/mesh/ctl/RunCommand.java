package org.nonos.mesh.ctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.publish.ScannedStream;
import org.nonos.mesh.ctl.publish.Source;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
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
            String query = arguments.stream()
                    .map(it -> "&arg=" + NodeClient.encode(it))
                    .collect(Collectors.joining());
            JsonNode run = client.postBytes(capsule.path(client, "runs") + query, bytes);
            String path = "runs/" + run.path("runId").asString("");
            while (run.path("state").asString("").equals("running")) {
                run = client.get(path + "?wait=true");
            }
            return report(client, path, run.asObject());
        }
    }

    private int report(NodeClient client, String path, ObjectNode run) throws IOException {
        CapsuleOutput.print(client, path + "/output", node.json ? System.err : System.out);
        CapsuleOutput.print(client, path + "/output?errors=true", System.err);
        if (run.hasNonNull("failure")) {
            throw new CtlFailure(
                    ExitCode.STOPPED,
                    "the program was stopped: " + run.path("failure").asString(""));
        }
        if (receipt) {
            run.set("receipt", client.post(path + "/receipt", "{}"));
            System.err.println(
                    "receipt  " + run.path("receipt").path("receiptId").asString(""));
        }
        node.show(System.out, run, _ -> {});
        return run.path("exitCode").asInt(0);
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
