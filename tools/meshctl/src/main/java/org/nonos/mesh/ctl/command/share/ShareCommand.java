package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.get.SlowNotice;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.publish.Preview;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shares files under a private link, which is all that it prints on standard output. */
@Command(
        name = "share",
        mixinStandardHelpOptions = true,
        description = "Encrypts files and folders, and prints a private link to them.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh share photos/ --for 12h", "  mesh share site/ --as blog"})
public final class ShareCommand implements Callable<Integer> {

    private static final Duration MAX_LIFETIME = Duration.ofDays(90);
    private static final int MAX_COPIES = 16;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(arity = "1..*", paramLabel = "PATH", description = "files and folders; - alone reads standard input")
    List<Path> paths = List.of();

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description =
                    "how long the link lasts, such as 12h or 2w, up to 90d (default: 7d; with --as, 90d and renewed)")
    @Nullable
    Duration lifetime;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "make or update the zone of this name; its link stays the same")
    @Nullable
    String name;

    @Option(
            names = "--copies",
            paramLabel = "N",
            description = "copies on mirrors, 0 to 16 (default: as before, else 5)")
    @Nullable
    Integer copies;

    @Option(
            names = "--fresh",
            description = "neither compress nor reuse stored content, so that no deleted file stays readable")
    boolean fresh;

    @Option(names = "--force", description = "update the zone even if that removes all or nearly all of it")
    boolean force;

    @Option(names = "--qr", description = "also show the link as a QR code")
    boolean qr;

    @Mixin
    LinkForm form = new LinkForm();

    @Mixin
    ReadOptions reading = new ReadOptions();

    @Mixin
    DirectOption direct = new DirectOption();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "leave out what matches, as .meshignore files do; repeatable")
    List<String> excludes = new ArrayList<>();

    @Option(
            names = "--include-secrets",
            description = "include well-known secret files, such as .env; never a node's secrets")
    boolean includeSecrets;

    @Option(names = "--dry-run", description = "list what would be shared, and share nothing; needs no node")
    boolean dryRun;

    @Override
    public Integer call() throws IOException {
        ShareOptions options = options();
        try {
            if (dryRun) {
                preview();
                return ExitCode.OK;
            }
            return share(options);
        } catch (CtlFailure e) {
            throw SharedFiles.reworded(e);
        }
    }

    /** Checked here as well as by the node, since the files are read before it is asked. */
    private ShareOptions options() {
        boolean single = isSingleFile();
        form.check();
        require(!paths.contains(Path.of("")), "PATH is empty; name a file or folder, or . for this folder");
        require(excludes.isEmpty() || !single, "--exclude applies to a folder, and " + paths.getFirst() + " is none");
        require(copies == null || (copies >= 0 && copies <= MAX_COPIES), "--copies takes 0 to " + MAX_COPIES);
        return new ShareOptions(
                name == null ? null : NameCommand.name(name),
                seconds(lifetime),
                copies,
                single,
                fresh,
                true,
                force,
                direct.chosen);
    }

    private boolean isSingleFile() {
        return paths.size() == 1 && !Files.isDirectory(paths.getFirst());
    }

    static @Nullable Long seconds(@Nullable Duration lifetime) {
        require(
                lifetime == null || lifetime.compareTo(MAX_LIFETIME) <= 0,
                "--for takes at most 90 days; a zone made with --as NAME is renewed while its node runs");
        return lifetime == null ? null : lifetime.toSeconds();
    }

    private static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw new CtlFailure(ExitCode.USAGE, otherwise);
        }
    }

    private void preview() throws IOException {
        try (SharedFiles files = scan()) {
            Preview preview = files.preview(Objects.requireNonNullElse(name, ""));
            node.show(System.out, preview.toJson(), () -> {
                preview.printFiles(System.out);
                System.out.println("would share " + Sizes.bytes(preview.length()) + "; nothing was shared");
            });
            files.warnOfOutsideResources(System.err);
        }
    }

    private int share(ShareOptions options) throws IOException {
        OwnNode own = node.own();
        if (!Terminal.isInteractive() && !own.exists() && own.isStopped()) {
            throw ShareOutcome.nobodyServes("nothing was shared");
        }
        try (SharedFiles files = scan()) {
            return node.withNode(running -> {
                running.awaitPeers();
                try (NodeClient client = node.connect()) {
                    ShareOutcome outcome = new ShareOutcome(node, client, running.isOnDemand());
                    outcome.requireMirrorOrTerminal(options);
                    form.requireWebMirror(client, options);
                    Answer<ZoneJson> stored = upload(client, files, options);
                    ChangeText.print(stored.value(), System.err);
                    return outcome.report(awaitPlacement(client, stored), form, qr);
                }
            });
        }
    }

    private SharedFiles scan() {
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "checking")) {
            Source.Checks checks = new Source.Checks(node.secrets(), bar::expect, bar);
            ReadPolicy policy = reading.policy(node.own().data(), name, fresh || dryRun);
            return isSingleFile()
                    ? SharedFiles.ofFile(paths.getFirst(), checks, policy)
                    : SharedFiles.ofFolder(paths, excludes, includeSecrets, checks, policy);
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.NOT_FOUND, "cannot read " + FileTrouble.sentence(e));
        }
    }

    private Answer<ZoneJson> upload(NodeClient client, SharedFiles files, ShareOptions options) throws IOException {
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "encrypting")) {
            Preview preview = files.preview("");
            Preview.printOmitted(preview.omitted(), System.err);
            files.warnOfOutsideResources(System.err);
            bar.expect(preview.length());
            return files.share(client, options, bar);
        }
    }

    private Answer<ZoneJson> awaitPlacement(NodeClient client, Answer<ZoneJson> stored) {
        Answer<ZoneJson> zone = stored;
        Polling polling = new Polling();
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "mirroring")) {
            new SlowNotice()
                    .watch(bar, () -> client.send(ZoneApi.route(stored.value().zoneId())));
            while (zone.value().knownState() == ZoneJson.State.PLACING) {
                if (zone.value().totalBytes() > 0) {
                    bar.expect(zone.value().totalBytes());
                    bar.accept(zone.value().sentBytes());
                }
                polling.pause();
                zone = client.exchange(ZoneApi.show(stored.value().zoneId()));
            }
        } catch (CtlFailure e) {
            System.err.println("the node has stored the files; mesh zone show "
                    + stored.value().zoneId() + " prints their link and state");
            throw e;
        }
        return zone;
    }
}
