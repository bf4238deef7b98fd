package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.RunInputs;
import org.nonos.mesh.install.ScratchFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Runs a program capsule. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Runs a WebAssembly capsule in a sandbox, and passes on the program's output and exit"
                + " status. The status is 125 if the node stopped the program.")
final class RunCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Mixin
    CapsuleToRun capsule = new CapsuleToRun();

    @Parameters(
            index = "1..*",
            paramLabel = "ARG",
            description = "The program's arguments. Put -- before them if any begins with a dash.")
    List<String> arguments = List.of();

    @Option(
            names = "--input",
            paramLabel = "FILE",
            description = "The file to use as the program's standard input, at most 16 MiB. Use - to pass on this"
                    + " command's standard input.")
    @Nullable
    Path input;

    @Option(
            names = "--file",
            paramLabel = "PATH",
            description = "A file or folder that the program can read in /in. May be repeated.")
    List<Path> files = List.of();

    @Option(
            names = "--env",
            paramLabel = "NAME=VALUE",
            description = "Set an environment variable for the program. May be repeated.")
    List<String> environment = List.of();

    @Option(
            names = "--argv0",
            paramLabel = "NAME",
            description = "The name that the program sees as its own (default: capsule).")
    @Nullable
    String programName;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "DIR",
            description = "Save the files that the program writes to /out in this new folder.")
    @Nullable
    Path output;

    @Option(
            names = "--receipt",
            description = "Create a receipt that attests the run. This publishes the run's arguments, environment,"
                    + " standard input and input files.")
    boolean receipt;

    @Override
    public Integer call() throws IOException {
        if (output != null) {
            requireNewFolder(output);
        }
        boolean publishesInput = receipt && (input != null || !files.isEmpty());
        RunInputs inputs = new RunInputs(publishesInput ? Optional.of(node.secrets()) : Optional.empty());
        byte[] stdin = input == null ? new byte[0] : inputs.read(input);
        byte[] body = files.isEmpty() ? stdin : inputs.archive(stdin, files);
        try (NodeClient client = node.connect()) {
            Answer<RunJson> run = start(client, body);
            while (run.value().knownState() == RunJson.State.RUNNING) {
                run = client.exchange(RunApi.await(run.value().runId()));
            }
            return report(client, run.value(), run.json().asObject());
        }
    }

    private static void requireNewFolder(Path folder) {
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)
                || !Files.isDirectory(folder.toAbsolutePath().resolveSibling("."))) {
            throw new CtlFailure(
                    ExitCode.FAILED, "cannot create " + folder + ": --output needs a new name in a folder that exists");
        }
    }

    private Answer<RunJson> start(NodeClient client, byte[] body) {
        String id = capsule.fetch(client);
        RunOptions options = new RunOptions(arguments, capsule.allowed, null, null, environment, programName);
        try (PreparationBar _ = new PreparationBar(client, id)) {
            return client.exchange(capsule.required.on(
                    files.isEmpty() ? RunApi.start(id, body, options) : RunApi.startWithFiles(id, body, options)));
        }
    }

    private int report(NodeClient client, RunJson run, ObjectNode json) throws IOException {
        CapsuleOutput.print(client, RunApi.output(run.runId()), node.json ? System.err : System.out);
        CapsuleOutput.print(client, RunApi.errors(run.runId()), System.err);
        if (run.failure() != null) {
            throw new CtlFailure(ExitCode.STOPPED, "the program was stopped: " + run.failure());
        }
        if (output != null) {
            saveFiles(client, run, output);
        } else if (Objects.requireNonNullElse(run.outputFiles(), 0) > 0) {
            System.err.println("the program left files in /out; run it with --output DIR to save them");
        }
        if (receipt) {
            Answer<ReceiptJson> attested = client.exchange(RunApi.attest(run.runId()));
            json.set("receipt", attested.json());
            System.err.println("receipt  " + attested.value().receiptId());
        }
        node.show(System.out, json, () -> {});
        return Objects.requireNonNullElse(run.exitCode(), 0);
    }

    private static void saveFiles(NodeClient client, RunJson run, Path folder) {
        try (ScratchFolder scratch = ScratchFolder.in(
                        folder.toAbsolutePath().resolveSibling(".").normalize());
                InputStream in = client.send(RunApi.files(run.runId())).stream()) {
            Path zip = scratch.path().resolve("out.zip");
            Files.copy(in, zip);
            Archive.unpack(zip, folder, false, false, _ -> {});
        } catch (IOException e) {
            throw FileTrouble.writing(folder, e);
        }
    }
}
