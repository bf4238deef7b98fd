package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.NewsJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.get.CapsuleVersion;
import org.nonos.mesh.ctl.get.DialConsent;
import org.nonos.mesh.ctl.get.FollowOutcome;
import org.nonos.mesh.ctl.get.FollowedDisk;
import org.nonos.mesh.ctl.get.FollowedFolder;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.get.UpdateHook;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobEnded;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.zone.DialPolicy;
import org.nonos.mesh.zone.follow.FollowPause;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Keeps a folder at a zone's newest version. */
@Command(
        name = "follow",
        mixinStandardHelpOptions = true,
        description = "Keeps a folder at the newest version of a name or link, until Ctrl-C.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  mesh follow alice -o photos --every 1h",
            "  mesh follow stable.shop -o /opt/shop --exec 'systemctl restart shop'"
        })
public final class FollowCommand implements Callable<Integer> {
    private static final int MAX_NAMED_FILES = 10;
    private static final Duration DISK_CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final String UNCONFIRMED =
            "No other node that has the zone can be reached, so there may be a newer version; mesh doctor checks the connection.";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Mixin
    DialOption dial = new DialOption();

    @Mixin
    DirectOption direct = new DirectOption();

    @Parameters(
            arity = "1..*",
            paramLabel = "NAME",
            description = "Give a name or a link, or - to read it from standard input.")
    List<String> words = List.of();

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "DIR",
            description = "Keep this folder up to date. Files that you add or change in it are left alone.")
    Path output = Path.of("");

    @Option(names = "--once", description = "Update the folder once, and exit.")
    boolean once;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description =
                    "Check for a new version about this often. By default, versions arrive at once while the zone keeps changing, and otherwise within half an hour.")
    @Nullable
    Duration every;

    @Option(
            names = "--live",
            description =
                    "Stay connected to a mirror, so that every version arrives at once. This uses about 150 MB a day.")
    boolean live;

    @Mixin
    KeepOption job = new KeepOption();

    @Mixin
    UpdateOptions updates = new UpdateOptions();

    private DialConsent consent = new DialConsent();
    private boolean reported;
    private boolean confirmed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ReadTarget target = ReadTarget.parse(TextInput.pasted(words));
        if (target.capsuleId().isPresent()) {
            throw new CtlFailure(ExitCode.USAGE, "a capsule has no versions; read it with mesh get");
        }
        if (live && (once || every != null)) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--live waits for each version, so it does not go with --once or --every");
        }
        job.check(node);
        updates.check();
        consent = dial.consent(job.supervised);
        if (once || job.keep) {
            follow(target, Optional.empty(), (folder, session) -> update(folder, session, target, false));
            if (job.keep) {
                keep(target);
            }
            if (once && !confirmed) {
                throw new CtlFailure(ExitCode.TRY_LATER, UNCONFIRMED);
            }
            return ExitCode.OK;
        }
        Job running = job.supervised ? job.stored(node, asJob(target).id()) : asJob(target);
        try (JobReport report = job.report(node, running)) {
            try {
                follow(target, Optional.of(report), (folder, session) -> repeat(folder, session, target, report));
            } catch (JobEnded e) {
                // The user may have kept another link for this folder since this process was started.
                if (running.input().equals(target.text())) {
                    report.endForGood(String.valueOf(e.getMessage()));
                }
                throw e;
            } catch (CtlFailure e) {
                report.failed(String.valueOf(e.getMessage()));
                throw e;
            }
        }
        return ExitCode.OK;
    }

    private void keep(ReadTarget target) throws IOException {
        job.save(node, !node.own().isStopped(), asJob(target));
        if (consent.hasDialledUnasked()) {
            System.err.println("note: the job dials the link's addresses only while " + DialPolicy.SETTING
                    + " is always; give this command again with --dial to let it do so in any case");
        }
    }

    private Job asJob(ReadTarget target) {
        String folder = output.toAbsolutePath().normalize().toString();
        List<String> arguments = new ArrayList<>(List.of("follow", "-", "--output=" + folder));
        arguments.addAll(direct.arguments());
        arguments.addAll(updates.arguments());
        if (every != null) {
            arguments.add("--every=" + every.toSeconds() + "s");
        }
        if (live) {
            arguments.add("--live");
        }
        arguments.addAll(DialOption.arguments(consent));
        return new Job("follow", folder, arguments, target.text());
    }

    private void repeat(FollowedFolder folder, ReadSession session, ReadTarget target, JobReport report)
            throws IOException, InterruptedException {
        FollowPause pause = new FollowPause(
                every,
                live,
                id -> awaitNews(session, id),
                new Polling()::elapsedMillis,
                Thread::sleep,
                new SecureRandom());
        while (true) {
            Optional<ReadJson> read = Optional.empty();
            try {
                read = Optional.of(update(folder, session, target, pause.expectsNoNews()));
                if (read.get().confirmed()) {
                    report.succeeded(String.valueOf(read.get().version()));
                } else {
                    report.failed(UNCONFIRMED);
                }
            } catch (CtlFailure e) {
                handle(e, folder);
                report.failed(String.valueOf(e.getMessage()));
            }
            pause.await(
                    read.map(it -> new FollowPause.Round(it.readId(), String.valueOf(it.version()), it.confirmed())));
        }
    }

    private static FollowPause.News awaitNews(ReadSession session, String readId) {
        try {
            NewsJson news = session.client().send(ReadApi.awaitNews(readId));
            return new FollowPause.News(news.newer(), news.waited(), news.metered());
        } catch (CtlFailure e) {
            return new FollowPause.News(false, false, false);
        }
    }

    @FunctionalInterface
    private interface Rounds {
        void run(FollowedFolder folder, ReadSession session) throws IOException, InterruptedException;
    }

    /** @param report is present if the command keeps running, and can therefore wait for a missing disk */
    private void follow(ReadTarget target, Optional<JobReport> report, Rounds rounds) throws InterruptedException {
        FollowedDisk disk = new FollowedDisk(node.data, output, job.supervised);
        String announced = "";
        while (true) {
            Optional<String> absence = disk.absence().map(PeerText::plain);
            if (absence.isEmpty() && followOnDisk(target, disk, rounds)) {
                return;
            }
            String problem = absence.orElse("the disk of " + output + " was removed or replaced");
            if (report.isEmpty()) {
                throw new CtlFailure(ExitCode.TRY_LATER, "the folder was not updated, because " + problem);
            }
            if (!problem.equals(announced)) {
                announced = problem;
                report.get().failed("the job is waiting, because " + problem);
                System.err.println("warning: this command is waiting, because " + problem);
            }
            Thread.sleep(DISK_CHECK_INTERVAL);
        }
    }

    /** Returns false if the rounds have ended because the folder's disk has changed. */
    private boolean followOnDisk(ReadTarget target, FollowedDisk disk, Rounds rounds) throws InterruptedException {
        try (FollowedFolder folder = new FollowedFolder(
                        output,
                        InstantSource.system(),
                        path -> System.err.println("warning: keeping " + PeerText.plain(path)
                                + ", which was changed, added or adopted here; delete it to get the owner's version"));
                ReadSession session = new ReadSession(node.own(), target, false, false, consent)) {
            session.chooseDirect(direct.chosen);
            disk.remember(folder);
            try {
                folder.recover();
                session.preferOwnNode();
                rounds.run(folder, session);
                return true;
            } catch (IOException | UncheckedIOException | CtlFailure e) {
                if (folder.isAttached()) {
                    throw e;
                }
                return false;
            }
        } catch (CtlFailure e) {
            throw NodeRefusal.hasCode(e, RefusalCode.LINK_WITHDRAWN)
                    ? new JobEnded(e.getMessage() + " Following has ended; " + output + " is left as it is.")
                    : e;
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    PeerText.plain(FileTrouble.sentence(e)) + "; the same command continues the update");
        }
    }

    private ReadJson update(FollowedFolder folder, ReadSession session, ReadTarget target, boolean expectsNoNews)
            throws IOException, InterruptedException {
        Answer<ReadJson> answer = session.openFollowed(expectsNoNews);
        while (updates.awaitDelay(folder, answer.value())) {
            answer = session.openFollowed(false);
        }
        ReadJson read = answer.value();
        Optional<CapsuleVersion> capsule = capsuleOf(session, read, target);
        GetCommand.warn(read);
        FollowOutcome outcome = capsule.isPresent()
                ? folder.update(capsule.get().describe(read), capsule.get())
                : folder.update(session, read, node.showsBars());
        if (outcome.unwritable().isEmpty() && (outcome.updated() || !reported)) {
            System.out.println(node.json ? toJson((ObjectNode) answer.json(), outcome) : describe(read, outcome));
        }
        noteAdopted(outcome.adopted());
        if (outcome.moved() > 0) {
            System.err.println("note: the update moved " + ChangeText.files(outcome.moved())
                    + " within the folder instead of downloading the same content again");
        }
        outcome.replaced()
                .ifPresent(path -> System.err.println("the replaced and removed files are kept for up to "
                        + FollowedFolder.RETENTION.toDays() + " days in " + path));
        reported = true;
        requireComplete(outcome);
        confirmed = read.confirmed();
        if (updates.exec != null) {
            new UpdateHook(updates.exec, node.json).runIfDue(folder, read, capsule.map(CapsuleVersion::capsule));
        }
        return read;
    }

    /** Returns nothing for a zone's own files, and refuses whatever is neither files nor a capsule. */
    private Optional<CapsuleVersion> capsuleOf(ReadSession session, ReadJson read, ReadTarget target) {
        if (read.knownKind() == ReadJson.Kind.CAPSULE) {
            return Optional.of(updates.capsuleOf(session.client(), read, node.showsBars()));
        }
        updates.required.refuseZone();
        if (!GetCommand.hasFiles(read)) {
            throw GetCommand.noFiles(read, target);
        }
        return Optional.empty();
    }

    private static void requireComplete(FollowOutcome outcome) {
        if (!outcome.unwritable().isEmpty()) {
            String folders = outcome.unwritable().stream()
                    .limit(MAX_NAMED_FILES)
                    .map(Path::toString)
                    .collect(Collectors.joining(", "));
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this user may not write to " + PeerText.plain(folders)
                            + (outcome.unwritable().size() > MAX_NAMED_FILES ? " and other folders" : "")
                            + ", so only the files elsewhere were updated; allow writing there, for example with chmod u+rwx");
        }
    }

    private static void noteAdopted(Set<String> adopted) {
        if (!adopted.isEmpty()) {
            System.err.println("note: adopted " + ChangeText.files(adopted.size()) + " that the folder had already: "
                    + PeerText.plain(adopted.stream().limit(MAX_NAMED_FILES).collect(Collectors.joining(", ")))
                    + (adopted.size() > MAX_NAMED_FILES ? " and others" : "")
                    + ". A later version may change such a file, but until then none deletes it");
        }
    }

    private String toJson(ObjectNode read, FollowOutcome outcome) {
        return read.put("output", output.toString())
                .put("changed", outcome.updated())
                .put("addedFiles", outcome.added())
                .put("changedFiles", outcome.changed())
                .put("removedFiles", outcome.removed())
                .put("movedFiles", outcome.moved())
                .put("keptFiles", outcome.kept().size())
                .put("adoptedFiles", outcome.adopted().size())
                .toString();
    }

    private String describe(ReadJson read, FollowOutcome outcome) {
        String unchanged = read.confirmed() ? " is already at version " : " is still at version ";
        return output + (outcome.updated() ? " is now at version " : unchanged) + read.version() + ", "
                + (GetCommand.hasFiles(read) ? ZoneText.size(read.entries(), read.bytes()) : "capsule " + read.target())
                + (outcome.updated() ? "; " + ChangeText.of(outcome.added(), outcome.changed(), outcome.removed()) : "")
                + (outcome.kept().isEmpty()
                        ? ""
                        : "; " + ChangeText.files(outcome.kept().size()) + " of yours kept");
    }

    /** Returns if a later round may succeed. After one success, that includes faults that the owner's next version can fix. */
    private void handle(CtlFailure failure, FollowedFolder folder) {

        boolean temporary = ReadSession.mayPass(failure)
                || failure.exitCode() == ExitCode.UNREACHABLE
                || (failure.exitCode() == ExitCode.UNPROVEN && folder.hasVersion())
                || NodeRefusal.hasCode(failure, RefusalCode.LINK_EXPIRED);
        boolean refused = failure.exitCode() == ExitCode.DENIED || NodeRefusal.hasCode(failure, RefusalCode.DENIED);
        if (NodeRefusal.hasCode(failure, RefusalCode.LINK_WITHDRAWN)
                || refused
                || !folder.isAttached()
                || !(temporary || reported)) {
            throw failure;
        }
        System.err.println("warning: the folder is not up to date, and this command is trying again later: "
                + failure.getMessage());
    }
}
