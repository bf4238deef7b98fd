package org.nonos.mesh.ctl.job;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.platform.file.DurableFiles;

/**
 * Asks the process of the kept jobs to run a command, so that a job's first round has the rights, the environment and the working
 * folder of its later rounds. The request is a folder among the jobs, which is named after the asking process. {@link FirstRounds}
 * answers it.
 */
public record FirstRoundRequest(Path folder) {
    static final String PREFIX = "first-";
    static final String COMMAND = "command";
    static final String RUNNER = "runner";
    static final String OUTPUT = "output";
    static final String ERRORS = "errors";
    static final String STATUS = "status";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Shows the command's output as it appears, and returns its exit status. */
    public static int run(JobFolder jobs, Job command) throws IOException {
        NodeFolder.make(jobs.folder());
        Path folder = Files.createTempDirectory(
                jobs.folder(), PREFIX + ProcessHandle.current().pid() + "-");
        try (InputStream output = Files.newInputStream(Files.createFile(folder.resolve(OUTPUT)));
                InputStream errors = Files.newInputStream(Files.createFile(folder.resolve(ERRORS)))) {
            DurableFiles.replace(folder.resolve(COMMAND), command.toBytes());
            return new FirstRoundRequest(folder).await(output, errors);
        } finally {
            FirstRounds.discard(folder);
        }
    }

    private int await(InputStream output, InputStream errors) throws IOException {
        for (Polling polling = new Polling(); ; polling.pause()) {
            Optional<Long> runner = number(RUNNER);
            boolean lost = runner.map(pid -> ProcessHandle.of(pid).isEmpty()).orElse(polling.hasLasted(START_TIMEOUT));
            Optional<Long> status = number(STATUS);
            output.transferTo(System.out);
            errors.transferTo(System.err);
            if (status.isPresent()) {
                return status.get().intValue();
            }
            if (lost) {
                throw new CtlFailure(
                        ExitCode.TRY_LATER,
                        "the process that runs kept jobs " + (runner.isPresent() ? "has ended during" : "has not begun")
                                + " the first round; read the service's log, and give the command again");
            }
        }
    }

    private Optional<Long> number(String name) throws IOException {
        Path file = folder.resolve(name);
        return Files.exists(file) ? Optional.of(Long.parseLong(Files.readString(file))) : Optional.empty();
    }
}
