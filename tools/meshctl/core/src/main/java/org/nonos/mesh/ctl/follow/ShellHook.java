package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.platform.process.UnprivilegedShell;
import org.nonos.mesh.platform.process.UserShell;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Runs the command of {@code --check} or {@code --exec}. The shell gets the user's text unchanged, and all other values are environment
 * variables. A command that ends by itself may leave a daemon behind, but one that is stopped takes its child processes with it.
 *
 * @param timeout if it is present, the command gets this time even if a newer release is waiting
 * @param quiet whether the command's standard output is discarded, so that it does not mix with JSON
 * @param quotes whether a failure's message includes the end of the command's output
 */
public record ShellHook(String command, Optional<Duration> timeout, boolean quiet, boolean quotes)
        implements UpdateHook {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    public ShellHook(String command, Optional<Duration> timeout, boolean quiet) {
        this(command, timeout, quiet, false);
    }

    @Override
    public void run(Run run) throws IOException, InterruptedException {
        Optional<UnprivilegedShell> shell = CheckAccount.shellFor(command, run);
        try {
            run(run, shell);
        } finally {
            if (shell.isPresent()) {
                shell.get().close();
            }
        }
    }

    private void run(Run run, Optional<UnprivilegedShell> shell) throws IOException, InterruptedException {
        ProcessBuilder builder = (shell.isPresent() ? shell.get().command(command) : UserShell.command(command))
                .redirectOutput(quiet ? ProcessBuilder.Redirect.DISCARD : ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(run.variables());
        run.folder().ifPresent(it -> builder.directory(it.toFile()));
        Optional<HookOutput> output = quotes ? HookOutput.beside(run.processFile()) : Optional.empty();
        output.ifPresent(it -> it.collect(builder));
        Runnable copy = () -> output.filter(_ -> !quiet).ifPresent(it -> it.copyTo(System.out));
        Process process = builder.start();
        Thread onExit = new Thread(() -> {
            Processes.stopTree(process.toHandle(), STOP_TIMEOUT);
            shell.ifPresent(ShellHook::closeAtExit);
        });
        Optional<String> problem;
        boolean awaited = run.outlastsStop() && RunningHooks.areAwaited();
        try {
            if (awaited) {
                RunningHooks.begin();
            } else {
                Runtime.getRuntime().addShutdownHook(onExit);
            }
            record(process.toHandle(), run.processFile());
            process.getOutputStream().close();
            problem = awaitEnd(process, run.superseded(), copy);
            copy.run();
        } finally {
            Processes.stopTree(process.toHandle(), STOP_TIMEOUT);
            if (awaited) {
                RunningHooks.end();
            } else {
                unregister(onExit);
            }
            Files.deleteIfExists(run.processFile());
        }
        if (problem.isPresent()) {
            shell.ifPresent(_ -> System.err.println(CheckAccount.NOTE));
            throw new HookFailure(problem.get() + output.map(HookOutput::clause).orElse(""));
        }
    }

    private static void closeAtExit(UnprivilegedShell shell) {
        try {
            shell.close();
        } catch (IOException _) {
            // The release was not installed, and the next run stages it again.
        }
    }

    private Optional<String> awaitEnd(Process process, BooleanSupplier superseded, Runnable copy)
            throws InterruptedException {
        Polling polling = new Polling();
        while (!process.waitFor(POLL_INTERVAL)) {
            copy.run();
            if (timeout.filter(polling::hasLasted).isPresent()) {
                return Optional.of("was stopped after "
                        + Durations.format(timeout.get().toMillis()) + ", a limit that --hook-timeout changes");
            }
            if (timeout.isEmpty() && superseded.getAsBoolean() && process.isAlive()) {
                return Optional.of("was stopped, because a newer version has arrived");
            }
        }
        if (process.exitValue() == 0) {
            return Optional.empty();
        }
        // Ctrl-C and systemd signal both processes. This pause lets our own shutdown begin, so that the release is not
        // blamed.
        Thread.sleep(POLL_INTERVAL);
        return Optional.of("ended with status " + process.exitValue());
    }

    /** While the JVM is exiting, this method does not return, and the next run of the follow repeats the hook. */
    private static void unregister(Thread onExit) throws InterruptedException {
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException _) {
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static void record(ProcessHandle process, Path file) {
        try {
            Files.writeString(file, describe(process));
        } catch (IOException _) {
            // A full disk must not keep the previous release from being started again.
        }
    }

    /** Process ids are reused, so the start time is a part of the record. */
    private static String describe(ProcessHandle process) {
        return process.info().startInstant().map(it -> process.pid() + " " + it).orElse("");
    }

    /** Stops a hook that has outlived a follow which was killed, so that two hooks never run at once. */
    static void stopLeftover(Path processFile) throws IOException {
        String recorded = Files.exists(processFile) ? Files.readString(processFile) : "";
        processOf(recorded).ifPresent(it -> Processes.stopTree(it, STOP_TIMEOUT));
    }

    private static Optional<ProcessHandle> processOf(String recorded) {
        return Optional.of(recorded)
                .filter(it -> it.matches("\\d{1,18} .+"))
                .flatMap(it -> ProcessHandle.of(Long.parseLong(it.substring(0, it.indexOf(' ')))))
                .filter(it -> describe(it).equals(recorded));
    }

    @Override
    public String fingerprint() {
        return Hashes.sha256((timeout + command).getBytes(UTF_8)).hex();
    }

    /** The command may contain a password. */
    @Override
    public String toString() {
        return "ShellHook[]";
    }
}
