package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.publish.PackingRules;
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

    @Option(
            names = "--include",
            paramLabel = "PATTERN",
            description = "Include the files that match this pattern although they look secret. May be repeated."
                    + " It does not bring back what --exclude or .meshignore leaves out.")
    List<String> includes = new ArrayList<>();

    @Option(
            names = "--keep-links",
            description = "Store symbolic links without copies of their targets, and allow links that dangle or leave"
                    + " the folder. Release 0.4.0 refuses such a capsule.")
    boolean keepLinks;

    /** Refuses options that do not apply to this file. */
    void check(Path file) {
        requireFolder(file, "--exclude", !excludes.isEmpty());
        requireFolder(file, "--include", !includes.isEmpty());
        requireFolder(file, "--keep-links", keepLinks);
    }

    private static void requireFolder(Path file, String option, boolean given) {
        if (given && !Files.isDirectory(file)) {
            throw new CtlFailure(ExitCode.USAGE, option + " applies to a folder, and " + file + " is not a folder");
        }
    }

    /** @param release whether a label is about to name the capsule */
    Source open(Path file, Source.Checks checks, boolean release) throws IOException {
        if (!Files.isDirectory(file)) {
            return Source.ofFile(file, checks);
        }
        Source source = Source.ofFolder(file, new PackingRules(excludes, includes, includeSecrets, keepLinks), checks);
        if (release) {
            source.requireComplete();
        }
        return source;
    }
}
