package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.util.Map;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.platform.process.UserShell;

/** What runs after a folder has got a new version. It may run again after a crash. */
@FunctionalInterface
public interface UpdateHook {
    /**
     * @param variables describe the folder and its version
     * @throws CtlFailure if the hook has failed
     */
    void run(Map<String, String> variables) throws IOException, InterruptedException;

    /**
     * Returns the hook for {@code follow --exec}. The shell gets the user's text unchanged, and all other values are environment variables.
     *
     * @param quiet whether the command's standard output is discarded, so that it does not mix with JSON
     */
    static UpdateHook shell(String command, boolean quiet) {
        return variables -> {
            ProcessBuilder builder = UserShell.command(command)
                    .redirectOutput(quiet ? ProcessBuilder.Redirect.DISCARD : ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().putAll(variables);
            Process process = builder.start();
            try {
                process.getOutputStream().close();
                int status = process.waitFor();
                if (status != 0) {
                    throw new CtlFailure(
                            ExitCode.FAILED,
                            "the folder has the new version, but the command of --exec ended with status " + status
                                    + "; the next round runs it again");
                }
            } finally {
                Processes.terminate(process);
            }
        };
    }
}
