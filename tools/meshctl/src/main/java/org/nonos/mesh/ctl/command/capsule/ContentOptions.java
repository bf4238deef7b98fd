package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.publish.PackingRules;
import org.nonos.mesh.ctl.publish.Preview;
import org.nonos.mesh.ctl.publish.ReleaseCache;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import picocli.CommandLine.Option;

/** These options of {@code capsule publish} decide which parts of a folder go into the capsule. */
public final class ContentOptions {
    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "Leave out files that match this pattern, which is written as in .gitignore. May be"
                    + " repeated. Patterns in .meshignore files also apply.")
    List<String> excludes = new ArrayList<>();

    @Option(
            names = "--include-secrets",
            description =
                    "Include files that usually contain secrets, such as .env, private keys, and files that Git ignores or that only their owner can read. A node's own"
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
                    + " the folder.")
    boolean keepLinks;

    /** Refuses options that do not apply to this file. */
    public void check(Path file) {
        requireFolder(file, "--exclude", !excludes.isEmpty());
        requireFolder(file, "--include", !includes.isEmpty());
        requireFolder(file, "--keep-links", keepLinks);
    }

    private static void requireFolder(Path file, String option, boolean given) {
        if (given && !Files.isDirectory(file)) {
            throw new CtlFailure(ExitCode.USAGE, option + " applies to a folder, and " + file + " is not a folder");
        }
    }

    /** Returns the options as the user has given them. */
    public String text() {
        List<String> words = new ArrayList<>();
        excludes.forEach(it -> words.add("--exclude '" + it + "'"));
        includes.forEach(it -> words.add("--include '" + it + "'"));
        words.addAll(includeSecrets ? List.of("--include-secrets") : List.of());
        words.addAll(keepLinks ? List.of("--keep-links") : List.of());
        return String.join(" ", words);
    }

    /** Opens a copy whose root is to be computed, and says what is left out of it. No node is needed. */
    public Source openCopy(Path file, boolean release) {
        if (file.toString().isEmpty()) {
            throw new CtlFailure(ExitCode.USAGE, "FILE is empty; name a file or folder, or . for this folder");
        }
        check(file);
        try (ProgressBar bar = ProgressBar.logging(Terminal.isInteractive(), "checking")) {
            Source.Checks checks = new Source.Checks(KnownSecrets.NONE, bar::expect, bar);
            Source source = !release && Files.isDirectory(file)
                    ? Source.ofCopy(file, rules(), checks)
                    : open(file, checks, release, ReleaseCache.none());
            bar.clear();
            Preview.printOmitted(source.omitted(), System.err);
            return source;
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    private PackingRules rules() {
        return new PackingRules(excludes, includes, includeSecrets, keepLinks);
    }

    /** @param release whether a label is about to name the capsule */
    Source open(Path file, Source.Checks checks, boolean release, ReleaseCache cache) throws IOException {
        if (!Files.isDirectory(file)) {
            return Source.ofFile(file, checks);
        }
        Source source = Source.ofFolder(file, rules(), checks, cache);
        if (release) {
            source.requireComplete();
        }
        return source;
    }
}
