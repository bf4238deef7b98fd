package org.nonos.mesh.ctl.command.share;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.get.CapsuleVersion;
import org.nonos.mesh.ctl.get.FollowedFolder;
import org.nonos.mesh.ctl.option.TypedDelay;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.zone.follow.FollowDelay;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code follow} that decide when a version is taken, which proof it needs, and what runs afterwards. */
final class UpdateOptions {

    private static final Duration MANIFEST_TIMEOUT = Duration.ofSeconds(15);

    @Mixin
    RequireOption required = new RequireOption();

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "Run this shell command after each complete update. Its environment includes"
                    + " MESH_OUTPUT, MESH_ZONE_VERSION and MESH_CAPSULE_ID.")
    @Nullable
    String exec;

    @Option(names = "--delay", paramLabel = "DELAY", converter = TypedDelay.class, description = TypedDelay.HELP)
    FollowDelay delay = FollowDelay.NONE;

    private final SecureRandom random = new SecureRandom();

    /** The content whose delay has passed, so that a failed download does not wait again. */
    private String awaited = "";

    private Optional<CapsuleJson> checked = Optional.empty();

    void check() {
        if (exec != null && exec.isBlank()) {
            throw new CtlFailure(ExitCode.USAGE, "--exec is empty; give a command, or leave the option out");
        }
    }

    /** Returns these options for a kept job. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        required.names().forEach(name -> arguments.add("--require=" + name));
        if (exec != null) {
            arguments.add("--exec=" + exec);
        }
        if (delay.maxMillis() > 0) {
            arguments.add("--delay=" + delay.text());
        }
        return arguments;
    }

    /** Waits if the read would replace the folder's version. Returns whether it did, in which case the read may be outdated. */
    boolean awaitDelay(FollowedFolder folder, ReadJson read) throws InterruptedException {
        String content = Objects.requireNonNullElse(read.target(), read.contentId());
        boolean waits =
                delay.maxMillis() > 0 && folder.hasVersion() && !folder.holds(content) && !content.equals(awaited);
        awaited = content;
        if (waits) {
            long millis = delay.drawMillis(random);
            System.err.println(
                    "waiting " + Durations.formatRounded(millis) + " before taking version " + read.version());
            Thread.sleep(millis);
        }
        return waits;
    }

    /** Returns the capsule that a label names, if it meets the requirement. It is fetched unlisted when the folder needs it. */
    CapsuleVersion capsuleOf(NodeClient client, ReadJson read, boolean showsBars) {
        if (read.zoneId() == null) {
            throw new CtlFailure(
                    ExitCode.FAILED, "the node is too old to follow a label that names a capsule; upgrade it");
        }
        if (!read.path().isEmpty()) {
            throw new CtlFailure(ExitCode.USAGE, "a capsule can only be followed as a whole; leave the path out");
        }
        String id = Objects.requireNonNull(read.target());
        CapsuleJson capsule = checked.filter(it -> it.capsuleId().equals(id))
                .orElseGet(() -> Polling.retry(
                        MANIFEST_TIMEOUT,
                        e -> e.exitCode() == ExitCode.NOT_FOUND,
                        () -> client.send(required.on(CapsuleApi.find(id)))));
        checked = Optional.of(capsule);
        return new CapsuleVersion(
                client,
                capsule,
                false,
                () -> new CapsuleFetch(client, id, System.err, required)
                        .run(FetchOptions.UNLISTED, 0, ProgressBar.logging(showsBars, "fetching")));
    }
}
