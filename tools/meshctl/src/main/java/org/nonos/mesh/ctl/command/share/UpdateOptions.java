package org.nonos.mesh.ctl.command.share;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.DropRequireOption;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.follow.FolderTerms;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.ctl.option.TypedDelay;
import org.nonos.mesh.zone.follow.FollowDelay;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code follow} that decide when a version is taken, which proof it needs, and what runs afterwards. */
final class UpdateOptions {
    @Mixin
    RequireOption required = new RequireOption();

    @Mixin
    DropRequireOption drop = new DropRequireOption();

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "Run this shell command after each complete update. Its environment includes"
                    + " MESH_OUTPUT, MESH_ZONE_VERSION and MESH_CAPSULE_ID.")
    @Nullable
    String exec;

    @Option(names = "--delay", paramLabel = "DELAY", converter = TypedDelay.class, description = TypedDelay.HELP)
    FollowDelay delay = FollowDelay.NONE;

    @Option(names = "--unpack", description = "Treat each release as a ZIP file, and install the files in it.")
    boolean unpack;

    @Option(
            names = "--ignore",
            paramLabel = "PATTERN",
            description =
                    "Allow matching files beside a release, such as logs/ or .env, although a proof is required. Patterns are"
                            + " written as in .gitignore. Repeat the option for several.")
    List<String> ignored = new ArrayList<>();

    /** @param quiet whether the hook's standard output is discarded */
    FolderTerms terms(Duration every, boolean quiet) {
        if (exec != null && exec.isBlank()) {
            throw new CtlFailure(ExitCode.USAGE, "--exec is empty; give a command, or leave the option out");
        }
        try {
            SelectionRules rules = SelectionRules.of(ignored, true);
            return new FolderTerms(
                    delay,
                    every,
                    required.names(),
                    drop.isGiven(required),
                    unpack,
                    (path, folder) -> !rules.matchingOptions(path, folder).stream()
                            .reduce("!", (_, last) -> last)
                            .startsWith("!"),
                    Optional.ofNullable(exec).map(it -> UpdateHook.shell(it, quiet)));
        } catch (PatternException e) {
            throw new CtlFailure(ExitCode.USAGE, String.valueOf(e.getMessage()).replace("--exclude", "--ignore"));
        }
    }

    /** Returns these options for a kept job. */
    List<String> arguments(List<String> requirement) {
        List<String> arguments = new ArrayList<>();
        requirement.forEach(name -> arguments.add("--require=" + name));
        ignored.forEach(pattern -> arguments.add("--ignore=" + pattern));
        if (exec != null) {
            arguments.add("--exec=" + exec);
        }
        if (delay.maxMillis() > 0) {
            arguments.add("--delay=" + delay.text());
        }
        if (unpack) {
            arguments.add("--unpack");
        }
        return arguments;
    }
}
