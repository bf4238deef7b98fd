package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.command.capsule.ReportOption;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.FolderTerms;
import org.nonos.mesh.ctl.get.DialConsent;
import org.nonos.mesh.ctl.get.PathNotice;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobEnded;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.install.FollowedDisk;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.DialPolicy;
import org.nonos.mesh.zone.Label;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keeps a folder at a zone's newest version. */
@Command(
        name = "follow",
        mixinStandardHelpOptions = true,
        description = "Keeps a folder at the newest version of a name or link, until Ctrl-C.",
        footerHeading =
                "%nThese options apply only to releases, and not to shared folders:%n  --atomic, --check, --retry, --unpack   install and try a release%n  --persist                              keep an application's data%n  --require, --drop-require, --ignore    demand a proof or approvals%n  --health, --settle, --rolling          watch the service, and take turns%n  --report and its options               tell the publisher%n  --listed                               serve releases to other servers%n%nmesh capsule ps lists the follows, and mesh capsule stop ends a kept one.%n%nExamples:%n",
        footer = {
            "  mesh follow alice -o photos --every 1h",
            "  mesh follow stable.shop -o /opt/shop --atomic --exec 'systemctl restart shop'"
        })
public final class FollowCommand implements Callable<Integer> {

    private static final Duration DISK_CHECK_INTERVAL = Duration.ofSeconds(1);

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
            description =
                    "Keep this folder up to date. A shared folder keeps your edits, but a release is refused if you have edited its files.")
    Path output = Path.of("");

    @Option(names = "--once", description = "Update the folder once, and exit.")
    boolean once;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description =
                    "Check for a new version about this often. By default, a release arrives within seconds. A shared folder arrives at once while it keeps changing, and otherwise within half an hour.")
    @Nullable
    Duration every;

    @Option(
            names = "--live",
            description =
                    "Stay connected to a mirror, so that every version arrives at once. This causes constant traffic.")
    boolean live;

    @Mixin
    KeepOption job = new KeepOption();

    @Mixin
    UpdateOptions updates = new UpdateOptions();

    @Mixin
    ReportOption reporting = new ReportOption();

    /** A delegated first round has this option. Its value is the output as the user has typed it. */
    @Option(names = "--first-round", hidden = true)
    @Nullable
    Path typedOutput;

    /** A delegated first round has this option if its output is copied to a terminal. */
    @Option(names = "--show-bars", hidden = true)
    boolean showsBars;

    private boolean mendable;
    private boolean opened;
    private DialConsent consent = new DialConsent();
    private List<String> requirement = List.of();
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
        if (job.keep) {
            node.preferSystemJobs();
        }
        job.check(node);
        reporting.check(node.own(), target);
        if ((updates.rolling || updates.reportsOutput) && !reporting.isGiven()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    (updates.rolling ? "--rolling" : "--report-output")
                            + " works through the reports, so add --report");
        }
        if (updates.listed && once) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--listed serves releases while the follow lasts, so it does not go with --once");
        }
        if (updates.rolling && once) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--rolling waits for the other servers, so it does not go with --once");
        }
        if (updates.listed && !job.supervised && typedOutput == null) {
            System.err.println("note: with --listed, whoever can read a release can see that this node has it"
                    + (Boolean.TRUE.equals(direct.chosen)
                            ? ". With --direct, each source also sees its IP address, and the network sees who talks to whom"
                            : ""));
        }
        FolderTerms terms = updates.terms(spec(target), Objects.requireNonNullElse(every, Duration.ZERO), node.json);
        requirement = terms.required();
        consent = dial.consent(job.supervised);
        if (isDelegated()) {
            askBeforeDialling(target);
            return ServiceRound.run(node, asFirstRound(target, terms));
        }
        if (once || job.keep) {
            followOnce(target, terms);
        } else {
            keepFollowing(target, terms);
        }
        return ExitCode.OK;
    }

    private boolean isDelegated() {
        return job.keep && typedOutput == null && (node.hasSystemJobs() || new JobFolder(node.data).isSupervised());
    }

    private Job asFirstRound(ReadTarget target, FolderTerms terms) {
        Job kept = asJob(target);
        List<String> arguments = new ArrayList<>(kept.arguments());
        arguments.addAll(List.of("--keep", "--first-round=" + output));
        Map.of(
                        "--show-bars",
                        node.showsBars(),
                        "--once",
                        once,
                        "--json",
                        node.json,
                        "--retry",
                        updates.retry,
                        "--drop-require",
                        terms.dropRequirement())
                .forEach((option, given) -> arguments.addAll(given ? List.of(option) : List.of()));
        return new Job(kept.kind(), kept.subject(), arguments, kept.input());
    }

    private void followOnce(ReadTarget target, FolderTerms terms) throws IOException, InterruptedException {
        checkReplacement(target);
        job.takeOver(
                node,
                asJob(target),
                () -> follow(target, terms, Optional.empty(), this::firstRound),
                () -> Optional.of(asJob(target)).filter(_ -> mendable));
        if (job.keep) {
            keep(target);
        }
        if (once && !confirmed) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    RolloutFailure.unconfirmed().sentence()
                            + PathNotice.reasonAt(node.own().connector())
                                    .map(it -> " " + it)
                                    .orElse(""));
        }
    }

    /** A mistyped label must fail before the folder's present job is stopped, because that job may be running its hook. */
    private void checkReplacement(ReadTarget target) throws IOException, InterruptedException {
        if (job.keep
                && target.hasLabels()
                && !node.own().isStopped()
                && new JobFolder(node.data)
                        .readActive(asJob(target).id())
                        .filter(it -> !it.input().equals(target.text()))
                        .isPresent()) {
            lookUp(target);
        }
    }

    /** The service has no terminal, so a lookup that may have to ask the user is made here first. The job remembers the answer. */
    private void askBeforeDialling(ReadTarget target) throws IOException, InterruptedException {
        if (!target.hasLabels() && !node.hasSystemJobs() && Terminal.isInteractive()) {
            try {
                lookUp(target);
            } catch (CtlFailure e) {
                if (!ReadSession.mayPass(e)) {
                    throw e;
                }
            }
        }
    }

    private void lookUp(ReadTarget target) throws IOException, InterruptedException {
        try (ReadSession session = new ReadSession(node.own(), target, false, false, consent)) {
            session.chooseDirect(direct.chosen);
            session.chooseListed(updates.listed && target.hasLabels());
            session.openFollowed(false);
        }
    }

    private void firstRound(FollowRounds rounds) throws IOException, InterruptedException {
        requirement = rounds.rollout().required();
        try {
            confirmed = rounds.once(once);
        } catch (CtlFailure e) {
            mendable = job.keep && rounds.awaitsRepairOf(e);
            throw e;
        }
    }

    private void keepFollowing(ReadTarget target, FolderTerms terms) throws IOException, InterruptedException {
        Job running = job.supervised ? job.stored(node, asJob(target).id()) : asJob(target);
        try (JobReport report = job.report(node, running)) {
            try {
                follow(target, terms, Optional.of(report), rounds -> {
                    opened = true;
                    report.ownFolder();
                    rounds.repeat(every, report);
                });
            } catch (JobEnded e) {
                // The user may have kept another link for this folder since this process was started.
                if (running.input().equals(target.text())) {
                    report.endForGood(String.valueOf(e.getMessage()));
                }
                throw e;
            } catch (CtlFailure e) {
                report.failed(String.valueOf(e.getMessage()));
                if (job.supervised && !opened) {
                    reporting.cannotWork(node.own(), running, String.valueOf(e.getMessage()));
                }
                throw e;
            }
        }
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
        arguments.addAll(reporting.arguments());
        arguments.addAll(updates.arguments(requirement));
        if (every != null) {
            arguments.add("--every=" + every.toSeconds() + "s");
        }
        if (live) {
            arguments.add("--live");
        }
        arguments.addAll(DialOption.arguments(consent));
        return new Job("follow", folder, arguments, target.text());
    }

    @FunctionalInterface
    private interface Rounds {
        void run(FollowRounds rounds) throws IOException, InterruptedException;
    }

    /** @param report is present if the command keeps running, and can therefore wait for a missing disk */
    private void follow(ReadTarget target, FolderTerms terms, Optional<JobReport> report, Rounds rounds)
            throws InterruptedException {
        FollowedDisk disk = new FollowedDisk(node.data, output, job.supervised);
        String announced = "";
        while (true) {
            Optional<String> absence = disk.absence().map(PeerText::plain);
            if (absence.isEmpty() && followOnDisk(target, terms, disk, report, rounds)) {
                return;
            }
            String problem = absence.orElse("the disk of " + output + " was removed or replaced");
            if (report.isEmpty()) {
                throw new CtlFailure(ExitCode.TRY_LATER, "the folder was not updated, because " + problem);
            }
            if (!problem.equals(announced)) {
                announced = problem;
                report.get().failed(JobReport.WAITING_FOR_DISK + problem);
                reporting.cannotWork(node.own(), asJob(target), problem);
                System.err.println("warning: this command is waiting, because " + problem);
            }
            Thread.sleep(DISK_CHECK_INTERVAL);
        }
    }

    private FollowSpec spec(ReadTarget target) {
        Job asked = asJob(target);
        Label label = target.onlyLabel()
                .or(() -> target.name()
                        .flatMap(it -> Label.parse(it.split("\\.", 2)[0]).asOptional()))
                .orElseGet(() -> new Label(FollowJson.folderName(asked.id())));
        return FollowOptions.checked(() -> FollowSpec.ofFolder(
                label,
                updates.listed,
                updates.required.names(),
                updates.delay,
                live,
                reporting.reportAs(asked),
                reporting.replica,
                Boolean.TRUE.equals(direct.chosen)));
    }

    private WriterRequest.Subject subject(ReadTarget target, boolean lasting) {
        return new WriterRequest.Subject(
                asJob(target).id(),
                target.text(),
                target.name().flatMap(it -> LabelName.parse(it).asOptional()),
                Optional.ofNullable(direct.chosen),
                lasting,
                updates.rolling,
                false);
    }

    private void lastReportFailed(String cause) {
        System.err.println("warning: the publisher may not see this folder's state: " + cause);
        if (!job.keep) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the folder's update has ended, but its report has reached no other node; the same command tries again");
        }
    }

    private FollowedFolder openFolder() throws IOException {
        return updates.atomic
                ? FollowedFolder.atomic(output, InstantSource.system())
                : new FollowedFolder(
                        output,
                        InstantSource.system(),
                        path -> System.err.println("warning: keeping " + PeerText.plain(path)
                                + ", which was changed, added or adopted here; delete it to get the owner's version"));
    }

    /** Returns false if the rounds have ended because the folder's disk has changed. */
    private boolean followOnDisk(
            ReadTarget target, FolderTerms terms, FollowedDisk disk, Optional<JobReport> report, Rounds rounds)
            throws InterruptedException {
        try (FollowedFolder folder = openFolder();
                ReadSession session = new ReadSession(node.own(), target, false, false, consent)) {
            session.chooseDirect(direct.chosen);
            session.chooseListed(updates.listed && target.hasLabels());
            disk.remember(folder);
            try {
                folder.recover();
                if (job.supervised) {
                    session.useSupervisedNode();
                } else {
                    session.preferOwnNode();
                }
                NodeFollowSource source = new NodeFollowSource(
                        session,
                        target,
                        subject(target, report.isPresent()),
                        terms.unpack(),
                        updates.outsideLinks.isGiven(),
                        showsBars || node.showsBars());
                FollowOutput printed = new FollowOutput(
                        Objects.requireNonNullElse(typedOutput, output),
                        job.supervised,
                        node.json ? Optional.of(source::lastAnswer) : Optional.empty(),
                        report,
                        () -> reporting.leaveLabel(node.own(), asJob(target)));
                FolderRollout rollout = new FolderRollout(
                        new FolderRollout.Parts(folder, source, terms, printed, source.clock()::read));
                source.writer()
                        .during(
                                () -> rounds.run(new FollowRounds(folder, rollout, printed)),
                                ReportOption.silentAfter(once, job.keep, every),
                                () -> job.abandon(node, asJob(target)))
                        .filter(_ -> reporting.isGiven())
                        .ifPresent(this::lastReportFailed);
                return true;
            } catch (IOException | UncheckedIOException | CtlFailure | InstallFailure e) {
                if (folder.isAttached()) {
                    throw e;
                }
                return false;
            }
        } catch (CtlFailure e) {
            throw NodeRefusal.hasCode(e, RefusalCode.LINK_WITHDRAWN)
                    ? new JobEnded(e.getMessage() + " Following has ended; " + output + " is left as it is.")
                    : e;
        } catch (InstallFailure e) {
            throw CtlFailure.of(e);
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    PeerText.plain(FileTrouble.sentence(e)) + "; the same command continues the update");
        }
    }
}
