package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.publish.Source;
import picocli.CommandLine.Option;

/** These options of {@code capsule publish} decide which parts of a folder go into the capsule. */
final class ContentOptions {
    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "Leave out files that match this pattern, which is written as in .gitignore. May be"
                    + " repeated. Patterns in .meshignore files also apply.")
    List<String> excludes = new ArrayList<>();

    @Option(
            names = "--include-secrets",
            description = "Include files that usually contain secrets, such as .env and private keys. A node's own"
                    + " keys and tokens are always refused.")
    boolean includeSecrets;

    /** Refuses options that do not apply to this file. */
    void check(Path file) {
        if (!excludes.isEmpty() && !Files.isDirectory(file)) {
            throw new CtlFailure(ExitCode.USAGE, "--exclude applies to a folder, and " + file + " is not a folder");
        }
    }

    /** @param release whether a label is about to name the capsule */
    Source open(Path file, Source.Checks checks, boolean release) throws IOException {
        return Files.isDirectory(file)
                ? Source.ofFolder(file, excludes, includeSecrets, checks)
                : Source.ofFile(file, checks);
    }
}
