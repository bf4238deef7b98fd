package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.approval.ApprovalCommand;
import org.nonos.mesh.ctl.command.capsule.CapsuleCommand;
import org.nonos.mesh.ctl.command.share.FollowCommand;
import org.nonos.mesh.ctl.command.share.NameCommand;
import org.nonos.mesh.ctl.command.share.ZoneCommand;
import picocli.CommandLine;

/**
 * Runs the command lines that the demo prints. They run in this JVM, because starting another takes longer than most of them do.
 * Until the shell is closed, {@code System.out} and {@code System.err} go to {@code commands.log} in its folder.
 */
final class DemoShell implements AutoCloseable {

    private static final Map<String, Class<?>> VERBS = Map.of(
            "approval", ApprovalCommand.class,
            "capsule", CapsuleCommand.class,
            "follow", FollowCommand.class,
            "name", NameCommand.class,
            "zone", ZoneCommand.class);

    /** Says how a command has ended. The error is empty after a success. */
    record Result(String line, int status, String error) {

        /** Ends the demo unless the command has ended with one of these statuses. */
        Result expect(Integer... statuses) {
            Demo.require(
                    List.of(statuses).contains(status),
                    "mesh " + line + " ended with the unexpected status " + status
                            + (error.isEmpty() ? "" : ": " + error));
            return this;
        }
    }

    /** Holds a command that has been printed, and that may be run several times. */
    record Typed(String line, List<String> words) {

        Result run() {
            AtomicReference<String> error = new AtomicReference<>("");
            int status = new CommandLine(Objects.requireNonNull(VERBS.get(words.getFirst())))
                    .setExecutionExceptionHandler((failure, _, _) -> {
                        error.set(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
                        return ExitCode.of(failure);
                    })
                    .execute(words.stream().skip(1).toArray(String[]::new));
            System.err.println("mesh " + line + " ended with status " + status + ". " + error.get());
            return new Result(line, status, Objects.requireNonNull(error.get()));
        }

        void succeed() {
            run().expect(ExitCode.OK);
        }
    }

    private final PrintStream systemOut = System.out;
    private final PrintStream systemErr = System.err;
    private final Map<String, String> values = new HashMap<>();
    private final Path folder;
    private final PrintStream out;
    private final PrintStream log;

    DemoShell(Path folder, PrintStream out) throws IOException {
        this.folder = folder.toAbsolutePath();
        this.out = out;
        this.log = new PrintStream(Files.newOutputStream(folder.resolve("commands.log")), true, UTF_8);
        System.setOut(log);
        System.setErr(log);
    }

    Path path(String name) {
        return folder.resolve(name);
    }

    /** Lets a word such as LINK stand for a value that is too long to print. */
    void define(String word, String value) {
        values.put(word, value);
    }

    /** Prints a command that needs no node. A word that begins with {@code ./} names a file in the shell's folder. */
    Typed type(String person, String line, String... unprinted) {
        out.println("  " + person + "$ mesh " + line.replace(" ./", " "));
        return new Typed(
                line,
                Stream.concat(Stream.of(line.split(" ")).map(this::expand), Stream.of(unprinted))
                        .toList());
    }

    /** Prints a command for a node. The address and the token keep the command from ever starting a node of its own. */
    Typed type(DemoNode node, String line) {
        return type(
                "node " + node.number(),
                line,
                "--data=" + node.folder(),
                "--url=" + node.client().url(),
                "--token-file=" + node.folder().resolve("gateway/admin-token"));
    }

    private String expand(String word) {
        return word.startsWith("./") ? path(word.substring(2)).toString() : values.getOrDefault(word, word);
    }

    @Override
    public void close() {
        System.setOut(systemOut);
        System.setErr(systemErr);
        log.close();
    }
}
