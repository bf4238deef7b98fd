package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A hook tries a version before a folder gets it, or puts the version to use afterwards. It may run again after a crash. */
@FunctionalInterface
public interface UpdateHook {
    /**
     * Describes one run of a hook.
     *
     * @param variables describe the folder and its version
     * @param folder is the hook's working folder, unless the hook runs where the command was started
     * @param superseded must be asked about once a second, and turns true when the hook is to be stopped for a newer version
     * @param processFile is where the hook's process is recorded while it runs
     * @param outlastsStop whether the process of the kept jobs waits for the hook when that process is told to stop
     */
    record Run(
            Map<String, String> variables,
            Optional<Path> folder,
            BooleanSupplier superseded,
            Path processFile,
            boolean outlastsStop) {

        public Run(Map<String, String> variables, Optional<Path> folder, BooleanSupplier superseded, Path processFile) {
            this(variables, folder, superseded, processFile, false);
        }
    }

    /** @throws HookFailure if the hook has failed or was stopped; the message is a predicate such as "ended with status 3" */
    void run(Run run) throws IOException, InterruptedException;

    /** Returns a text that changes when the operator changes the hook. */
    default String fingerprint() {
        return "";
    }
}
