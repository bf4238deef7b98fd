package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.job.Watch;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.publish.CheckFailure;
import org.nonos.mesh.ctl.publish.FileChanged;
import org.nonos.mesh.ctl.publish.Preview;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.run.NodeUse;
import org.nonos.mesh.ctl.run.OnDemandNode;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.rollout.writer.JobNotice;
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

    @Parameters(
            arity = "0..*",
            paramLabel = "PATH",
            description = "The files and folders to share. Use - alone to read standard input. With --as, the"
                    + " default is the paths that you shared last time.")
    List<Path> paths = List.of();

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description = "How long the link works, such as 12h or 2w, up to 90d. The default is 7d. With --as, it"
                    + " is the previous lifetime or 90d, and the running node renews the link.")
    @Nullable
    Duration lifetime;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description =
                    "Create or update the share (zone) with this name. Its link stays the same after each update.")
    @Nullable
    String name;

    @Option(
            names = "--copies",
            paramLabel = "N",
            description = "The number of copies to store on mirrors, from 0 to 16 (default: the previous number,"
                    + " or 5 for a new link).")
    @Nullable
    Integer copies;

    @Option(
            names = "--mirror",
            paramLabel = "NODE",
            description = "Choose which of your invited mirrors a new link uses. May be repeated. With the value"
                    + " \"open\", only public mirrors are used.")
    List<String> mirrors = new ArrayList<>();

    @Option(
            names = "--fresh",
            description = "Encrypt all files again, without compression or reuse of stored content, so that"
                    + " earlier versions of changed files cannot be read with the link.")
    boolean fresh;

    @Option(
            names = "--force",
            description =
                    "Update the zone even if that removes nearly all of its files, replaces them with those of another folder, or adds files after a recovery.")
    boolean force;

    @Option(
            names = "--overwrite",
            description = "Update the zone even if its newest version was written on another machine.")
    boolean overwrite;

    @Option(
            names = "--watch",
            description = "With --as, keep watching the files, and share a new version after each change until you"
                    + " press Ctrl-C.")
    boolean watch;

    @Mixin
    KeepOption job = new KeepOption();

    /** A kept watch is started with this option, but reads it from its job's file like all others. */
    @Option(names = "--zone-id", hidden = true)
    String zoneId = "";

    @Option(
            names = "--reset-excludes",
            description = "Forget the --exclude and --no-times options that were remembered for this zone.")
    boolean resetExcludes;

    @Option(names = "--qr", description = "Also show the link as a QR code.")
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
            description = "Leave out files that match this pattern, which is written as in .gitignore. May be"
                    + " repeated. With --as, it also applies to later updates.")
    List<String> excludes = new ArrayList<>();

    @Option(
            names = "--include-secrets",
            description =
                    "Include files that usually contain secrets, such as .env, private keys, and files that Git ignores or that only their owner can read. A node's own"
                            + " keys and tokens are always refused.")
    boolean includeSecrets;

    @Option(names = "--dry-run", description = "List what would be shared, and share nothing.")
    boolean dryRun;

    /** The warnings of the first round, which a watch does not repeat. */
    private List<String> skipped = List.of();

    @Override
    public Integer call() throws IOException {
        check();
        try {
            if (dryRun) {
                return preview();
            }
            return job.supervised ? watchKept() : share();
        } catch (CtlFailure e) {
            throw CheckFailure.ofShare(e);
        }
    }

    /** Checked here as well as by the node, since the files are read before it is asked. */
    private void check() {
        require(!paths.isEmpty() || name != null, "PATH is missing; name a file or folder");
        form.check();
        job.check(node);
        require(!paths.contains(Path.of("")), "PATH is empty; name a file or folder, or . for this folder");
        require(
                excludes.isEmpty() || !typed().isSingleFile(),
                "--exclude applies to a folder, and "
                        + paths.stream().findFirst().orElse(Path.of("")) + " is not a folder");
        require(!job.keep || watch, "--keep needs --watch");
        require(!watch || (name != null && !dryRun), "--watch needs --as NAME, and cannot be used with --dry-run");
        require(
                !watch || typed().toJson().paths().size() == paths.size(),
                "--watch needs files or folders, not standard input");
        require(
                copies == null || (copies >= 0 && copies <= MAX_COPIES),
                "--copies must be a number from 0 to " + MAX_COPIES);
        options(typed(), true);
    }

    /** @param first the options that switch a guard off do not apply to the later rounds of a watch */
    private ShareOptions options(ShareSource source, boolean first) {
        return new ShareOptions(
                name == null ? null : NameCommand.name(name),
                first ? seconds(lifetime) : null,
                first ? copies : null,
                source.isSingleFile(),
                first && fresh,
                true,
                first && force,
                direct.chosen,
                first && overwrite,
                first ? mirrors : List.of());
    }

    private ShareSource typed() {
        return new ShareSource(paths, excludes, reading.noTimes);
    }

    private SourceJson remembered(NodeClient client) {
        return name == null ? SourceJson.NONE : new ShareUpload(node, client).remembered(NameCommand.name(name));
    }

    private ShareSource source(SourceJson remembered) {
        if (name == null) {
            return typed();
        }
        ShareSource source = typed().after(remembered, resetExcludes);
        if (!remembered.paths().isEmpty()
                && !remembered.paths().equals(source.toJson().paths())) {
            System.err.println("note: " + name + " was last shared from "
                    + PeerText.plain(remembered.paths().getFirst())
                    + (remembered.paths().size() > 1 ? " and others" : ""));
        }
        return source;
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

    private int preview() throws IOException {
        if (name == null || !(node.own().exists() || node.own().remote())) {
            return preview(typed().after(SourceJson.NONE, false));
        }
        return node.withNode(_ -> {
            try (NodeClient client = node.connect()) {
                return preview(source(remembered(client)));
            }
        });
    }

    private int preview(ShareSource source) throws IOException {
        try (SharedFiles files = scan(source, includeSecrets, policy(source))) {
            Preview preview = files.preview(Objects.requireNonNullElse(name, ""));
            node.show(System.out, preview.toJson(), () -> {
                preview.printFiles(System.out);
                System.out.println("would share " + Sizes.bytes(preview.length()) + "; nothing was shared");
            });
            files.warnOfOutsideResources(System.err);
        }
        return ExitCode.OK;
    }

    private NodeUse nodeUse() {
        if (form.invite) {
            return NodeUse.SERVING;
        }
        return watch ? NodeUse.TRANSFER : NodeUse.toShare(paths);
    }

    private int share() {
        OwnNode own = node.own();
        if (!Terminal.isInteractive() && !watch && !own.exists() && own.isStopped()) {
            throw ShareOutcome.nobodyServes("nothing was shared");
        }
        // The node knows what a named zone excludes, and a new node has yet to make the secrets to look for.
        boolean scansEarly = name == null && own.exists();
        return node.withStartingNode(nodeUse(), running -> {
            try (SharedFiles early =
                            scansEarly && running.isStarting() ? scan(typed(), includeSecrets, policy(typed())) : null;
                    NodeClient client = running.connect()) {
                ShareOutcome outcome = new ShareOutcome(node, client, running.isOnDemand() && (!watch || job.keep));
                SourceJson remembered = remembered(client);
                ShareSource source = source(remembered);
                Optional<Job> earlier = keptWatch(remembered);
                Answer<ZoneJson> placed = early == null
                        ? shareFirst(client, source, running, outcome)
                        : upload(client, early, source, running, outcome);
                if (earlier.isPresent() && !job.keep) {
                    endIfReplaced(earlier.get(), placed.value(), source);
                }
                int status = outcome.report(placed, form, qr);
                if (!watch) {
                    return status;
                }
                Watch watched =
                        new Watch(zoneName(), placed.value().zoneId(), source.toJson(), includeSecrets, direct.chosen);
                if (job.keep) {
                    job.save(node, !running.isOnDemand(), watched.toJob());
                    return status;
                }
                return watch(watched, watched.toJob());
            }
        });
    }

    private String zoneName() {
        return NameCommand.name(Objects.requireNonNull(name));
    }

    /** Returns the name's kept watch. One of release 0.3.0 gets its paths first, since this share may change the remembered ones. */
    private Optional<Job> keptWatch(SourceJson remembered) throws IOException {
        if (name == null || node.own().remote()) {
            return Optional.empty();
        }
        JobFolder folder = new JobFolder(node.data);
        Optional<Job> kept = folder.readActive(Watch.jobId(zoneName()));
        return kept.isPresent() ? Optional.of(folder.upgrade(kept.get(), remembered)) : kept;
    }

    /** The watch would find out by itself, but only while it runs, and its user would not be told. */
    private void endIfReplaced(Job kept, ZoneJson zone, ShareSource source) throws IOException {
        Watch earlier = Watch.of(kept);
        JobFolder folder = new JobFolder(node.data);
        if (earlier.next(!earlier.zoneId().equals(zone.zoneId()), source.toJson())
                        instanceof Watch.Round.End(String reason)
                && folder.replace(kept, kept.end(reason))) {
            JobReport.send(node.own(), kept.id(), new JobNotice.Status(folder.status(kept.end(reason), "")));
            System.err.println("note: " + reason);
        }
    }

    private Answer<ZoneJson> shareFirst(
            NodeClient client, ShareSource source, OnDemandNode running, ShareOutcome outcome) throws IOException {
        Set<Path> busy = new HashSet<>();
        for (Path path : source.paths()) {
            // A running watch waits for a missing path, but at the start it is probably mistyped.
            if (watch && Files.notExists(path)) {
                throw FileTrouble.reading(path, new NoSuchFileException(path.toString()));
            }
        }
        while (true) {
            try (SharedFiles files =
                    scan(source, includeSecrets, watch ? policy(source).forWatch(busy) : policy(source))) {
                return upload(client, files, source, running, outcome);
            } catch (FileChanged e) {
                if (!watch || fresh || source.isSingleFile() || !busy.add(e.path())) {
                    throw e;
                }
                ShareWatch.pauseAfterBrokenUpload();
            }
        }
    }

    private Answer<ZoneJson> upload(
            NodeClient client, SharedFiles files, ShareSource source, OnDemandNode running, ShareOutcome outcome)
            throws IOException {
        ShareOptions options = options(source, true);
        skipped = files.skipped().describe();
        if ((fresh || source.isSingleFile()) && !files.skipped().held().isEmpty()) {
            throw new CtlFailure(ExitCode.FAILED, "nothing was shared, because " + String.join(". ", skipped));
        }
        skipped.forEach(it -> System.err.println("warning: " + it));
        Preview.printOmitted(files.preview("").omitted(), System.err);
        files.warnOfOutsideResources(System.err);
        running.awaitPeers();
        outcome.requireMirrorOrTerminal(options);
        form.requireWebMirror(client, options);
        return new ShareUpload(node, client).run(files, source, options, outcome::stored);
    }

    private ReadPolicy policy(ShareSource source) {
        ReadPolicy policy = reading.policy(node.data, name, fresh || dryRun, source);
        return name == null || fresh ? policy : policy.forUpdate();
    }

    private SharedFiles scan(ShareSource source, boolean withSecrets, ReadPolicy policy) {
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "checking")) {
            Source.Checks checks = new Source.Checks(node.secrets(), bar::expect, bar);
            return source.isSingleFile()
                    ? SharedFiles.ofFile(source.paths().getFirst(), checks, policy)
                    : SharedFiles.ofFolder(source.paths(), source.excludes(), withSecrets, checks, policy);
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.NOT_FOUND, "cannot read " + FileTrouble.sentence(e));
        }
    }

    private int watchKept() throws IOException {
        Job kept = job.stored(node, Watch.jobId(zoneName()));
        if (kept.source().paths().isEmpty()) {
            try (NodeClient client = node.connect()) {
                if (!new JobFolder(node.data).upgrade(kept, remembered(client)).equals(kept)) {
                    // The node starts a job again when its file has changed, and would interrupt the first round.
                    return ExitCode.OK;
                }
            }
        }
        Watch watched = Watch.of(kept);
        direct.chosen = watched.direct();
        return watch(watched, kept);
    }

    private int watch(Watch watched, Job asJob) throws IOException {
        try (JobReport report = job.report(node, asJob)) {
            return new ShareWatch(
                            node,
                            watched,
                            report,
                            skipped,
                            (round, policy) -> scan(round.source(), round.includeSecrets(), policy),
                            source -> options(source, false))
                    .run();
        }
    }
}
