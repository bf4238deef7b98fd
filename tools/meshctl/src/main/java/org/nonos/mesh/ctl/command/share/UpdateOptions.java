package org.nonos.mesh.ctl.command.share;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.DropRequireOption;
import org.nonos.mesh.ctl.command.capsule.OutsideLinksOption;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.follow.FolderTerms;
import org.nonos.mesh.ctl.follow.HealthCheck;
import org.nonos.mesh.ctl.follow.ShellHook;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.ctl.option.TypedDelay;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.PersistedPaths;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code follow} that decide when a version is taken, which proof it needs, and what runs afterwards. */
final class UpdateOptions {

    private static final Duration DEFAULT_SETTLE = Duration.ofSeconds(30);
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    RequireOption required = new RequireOption();

    @Mixin
    DropRequireOption drop = new DropRequireOption();

    @Option(
            names = "--atomic",
            description =
                    "Install each release in a folder of its own, and switch a symbolic link to it in one step. If --exec fails, the previous release comes back. Use this for software.")
    boolean atomic;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description =
                    "Run this shell command in each new release's folder, and switch only if it succeeds. Under root, it runs as the user nobody.")
    @Nullable
    String check;

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "Run this shell command after each complete update. Its environment includes"
                    + " MESH_OUTPUT, MESH_ZONE_VERSION and MESH_CAPSULE_ID.")
    @Nullable
    String exec;

    @Option(
            names = "--health",
            paramLabel = "COMMAND",
            description =
                    "Keep testing the service with this shell command. A failure while a new release settles counts as one of --exec. Later the command runs every 10 seconds, and a failure is reported.")
    @Nullable
    String health;

    @Option(
            names = "--settle",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description =
                    "With --health, a new release has this long to become healthy, and must then stay healthy for as long (default: 30s).")
    @Nullable
    Duration settle;

    @Option(
            names = "--rolling",
            description =
                    "With --report, switch only while no other server does, and keep the old release once another server has refused the new one.")
    boolean rolling;

    @Option(
            names = "--listed",
            description =
                    "Fetch releases in public, and serve them to other nodes. Servers then share one download, react to a release at once, and count as a copy for publish --wait. With --direct, they also skip the relays. Whoever can read a release can see that this node has it.")
    boolean listed;

    @Option(
            names = "--report-output",
            description =
                    "With --report, tell the publisher the last lines of a failed hook. Everybody who has the zone's link can read them.")
    boolean reportsOutput;

    @Option(
            names = "--hook-timeout",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description =
                    "Stop a command of --check, --exec or --health after this long, and count it as failed. Nothing stops it sooner. By default, --health gets 10s, only a newer release stops --check, and nothing stops --exec.")
    @Nullable
    Duration hookTimeout;

    @Option(names = "--retry", description = "Try a release again that was rolled back because --exec failed.")
    boolean retry;

    @Option(names = "--delay", paramLabel = "DELAY", converter = TypedDelay.class, description = TypedDelay.HELP)
    FollowDelay delay = FollowDelay.NONE;

    @Option(names = "--unpack", description = "Treat each release as a ZIP file, and install the files in it.")
    boolean unpack;

    @Mixin
    OutsideLinksOption outsideLinks = new OutsideLinksOption();

    @Option(
            names = "--ignore",
            paramLabel = "PATTERN",
            description =
                    "Do not carry matching files, such as cache/, into the next release. They may also lie beside a release that needs a proof. Patterns are"
                            + " written as in .gitignore. Repeat the option for several.")
    List<String> ignored = new ArrayList<>();

    @Option(
            names = "--persist",
            paramLabel = "PATH",
            description =
                    "With --atomic, keep this file or folder of the application, such as shop.db or uploads/, in DIR.data. Each release gets a link to it, even if the release has that path itself. End a folder with a slash, and repeat the option for several.")
    List<String> persisted = new ArrayList<>();

    private List<String> persistedPaths() {
        return persisted.stream()
                .map(it -> PersistedPaths.parse(it)
                        .orElseThrow(() -> new CtlFailure(
                                ExitCode.USAGE,
                                "--persist needs one path within the release and without wildcards, such as shop.db or uploads/, but got "
                                        + PeerText.plain(it))))
                .toList();
    }

    /** @param quiet whether the hook's standard output is discarded */
    FolderTerms terms(FollowSpec spec, Duration every, boolean quiet) {
        if (retry && exec == null && health == null) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--retry needs the hook to try; give the whole command again, with --exec and its other options");
        }
        if (hookTimeout != null && check == null && exec == null && health == null) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--hook-timeout limits --check and --exec; give one of them, or leave it out");
        }
        if (settle != null && health == null) {
            throw new CtlFailure(ExitCode.USAGE, "--settle applies only with --health");
        }
        Optional<HealthCheck> watched = hook(
                        "--health", health, true, Optional.of(Objects.requireNonNullElse(hookTimeout, HEALTH_TIMEOUT)))
                .map(it -> new HealthCheck(it, Objects.requireNonNullElse(settle, DEFAULT_SETTLE), Thread::sleep));
        Optional<Duration> timeout = Optional.ofNullable(hookTimeout);
        try {
            SelectionRules rules = SelectionRules.of(ignored, true);
            return new FolderTerms(
                    spec,
                    every,
                    drop.isGiven(required),
                    unpack,
                    (path, folder) -> !rules.matchingOptions(path, folder).stream()
                            .reduce("!", (_, last) -> last)
                            .startsWith("!"),
                    persistedPaths(),
                    new FolderTerms.Hooks(
                            hook("--check", check, quiet, timeout),
                            hook("--exec", exec, quiet, timeout),
                            retry,
                            watched));
        } catch (PatternException e) {
            throw new CtlFailure(ExitCode.USAGE, String.valueOf(e.getMessage()).replace("--exclude", "--ignore"));
        }
    }

    private Optional<UpdateHook> hook(
            String option, @Nullable String command, boolean quiet, Optional<Duration> timeout) {
        if (command != null && command.isBlank()) {
            throw new CtlFailure(ExitCode.USAGE, option + " is empty; give a command, or leave the option out");
        }
        return Optional.ofNullable(command).map(it -> new ShellHook(it, timeout, quiet, reportsOutput));
    }

    /** Returns these options for a kept job. {@code --retry} is left out, because it applies only once. */
    List<String> arguments(List<String> requirement) {
        List<String> arguments = new ArrayList<>();
        requirement.forEach(name -> arguments.add("--require=" + name));
        ignored.forEach(pattern -> arguments.add("--ignore=" + pattern));
        persistedPaths().forEach(path -> arguments.add("--persist=" + path));
        if (exec != null) {
            arguments.add("--exec=" + exec);
        }
        if (delay.maxMillis() > 0) {
            arguments.add("--delay=" + delay.text());
        }
        if (atomic) {
            arguments.add("--atomic");
        }
        if (check != null) {
            arguments.add("--check=" + check);
        }
        if (hookTimeout != null) {
            arguments.add("--hook-timeout=" + hookTimeout.toSeconds() + "s");
        }
        if (health != null) {
            arguments.add("--health=" + health);
        }
        if (settle != null) {
            arguments.add("--settle=" + settle.toSeconds() + "s");
        }
        if (listed) {
            arguments.add("--listed");
        }
        if (rolling) {
            arguments.add("--rolling");
        }
        if (reportsOutput) {
            arguments.add("--report-output");
        }
        if (unpack) {
            arguments.add("--unpack");
        }
        if (outsideLinks.isGiven()) {
            arguments.add(OutsideLinksOption.NAME);
        }
        return arguments;
    }
}
