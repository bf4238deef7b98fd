package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.job.JobEnded;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.job.Watch;
import org.nonos.mesh.ctl.job.WatchStatus;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.CheckFailure;
import org.nonos.mesh.ctl.publish.FileChanged;
import org.nonos.mesh.ctl.publish.FolderSelection;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.watch.FileEvents;
import org.nonos.mesh.ctl.watch.Settling;
import org.nonos.mesh.install.Databases;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Shares the files of a {@link Watch} whenever they have changed and settled. A round that fails is reported and tried again. */
final class ShareWatch {
    private static final long TICK_MILLIS = 100;
    private static final Backoff RETRIES = new Backoff(5_000, 300_000);
    private static final int MAX_RESTARTS = 16;
    private static final long RESTART_PAUSE_MILLIS = 1_000;

    /** A database that never settles is copied this often. */
    private static final long BUSY_DATABASE_MILLIS = 60_000;

    private final NodeOptions node;
    private final Watch watch;
    private final String name;
    private final JobReport report;
    private final WatchStatus status;
    private final BiFunction<Watch.Round.Share, ReadPolicy, SharedFiles> scanner;
    private final Function<ShareSource, ShareOptions> options;
    private final Polling polling = Polling.every(TICK_MILLIS);
    private final Settling settling = new Settling();
    private long retryMillis = RETRIES.firstMillis();
    private long checkedAtMillis;

    ShareWatch(
            NodeOptions node,
            Watch watch,
            JobReport report,
            List<String> printed,
            BiFunction<Watch.Round.Share, ReadPolicy, SharedFiles> scanner,
            Function<ShareSource, ShareOptions> options) {
        this.node = node;
        this.watch = watch;
        this.name = watch.name();
        this.report = report;
        this.status = new WatchStatus(name, report, printed);
        this.scanner = scanner;
        this.options = options;
    }

    /** Ends when the link is withdrawn, or the zone is shared from elsewhere. */
    int run() throws IOException {
        try {
            Watch.Round.Share first;
            try (NodeClient client = node.connect()) {
                first = round(client);
            }
            List<Path> paths = first.source().paths();
            try (FileEvents events = new FileEvents(paths, settling, polling::elapsedMillis)) {
                events.exclude(excludedFolders(first));
                System.err.println("watching the files of " + name);
                while (true) {
                    events.check();
                    Optional<Set<Path>> busy = settling.take(polling.elapsedMillis());
                    Map<Boolean, List<Path>> longBusy = settling.longBusy().stream()
                            .collect(Collectors.partitioningBy(ShareWatch::belongsToDatabase));
                    if (!longBusy.getOrDefault(true, List.of()).isEmpty()) {
                        settling.rescanAt(polling.elapsedMillis() + BUSY_DATABASE_MILLIS);
                    }
                    status.observe(
                            longBusy.getOrDefault(false, List.of()).stream()
                                    .map(it -> nameOf(it, paths))
                                    .toList(),
                            events.isPolling());
                    if (busy.isPresent()) {
                        attempt(busy.get(), events);
                    } else if (polling.elapsedMillis() - checkedAtMillis >= JobApi.REPORT_INTERVAL.toMillis()) {
                        checkWhileIdle();
                    }
                    polling.pause();
                }
            }
        } catch (JobEnded e) {
            report.endForGood(String.valueOf(e.getMessage()));
            throw e;
        } catch (CtlFailure e) {
            report.failed(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private static boolean belongsToDatabase(Path file) {
        return Databases.isDatabase(Path.of(Databases.mainFile(file.toString())));
    }

    private Predicate<Path> excludedFolders(Watch.Round.Share round) {
        return FolderSelection.excludedFolders(
                        round.source().paths(), round.source().excludes(), round.includeSecrets())
                .or(FileEvents.real(node.data)::equals);
    }

    /** Returns the name that a real path has in the zone. */
    private static String nameOf(Path path, List<Path> roots) {
        for (Path root : roots) {
            Path real = FileEvents.real(root);
            if (path.startsWith(real) && !path.equals(real)) {
                return (roots.size() == 1 ? "" : root.getFileName() + "/") + SystemPaths.relative(real, path);
            }
        }
        return String.valueOf(path.getFileName());
    }

    /** Returns the real paths whose changes do not matter. */
    private Set<Path> ignored(SharedFiles files, List<Path> roots) {
        Set<Path> ignored = new HashSet<>(Set.of(FileEvents.real(node.data)));
        Set<String> omitted = files.unwatched();
        for (Path root : roots) {
            Path real = FileEvents.real(root);
            String prefix = roots.size() == 1 ? "" : root.getFileName() + "/";
            omitted.stream()
                    .filter(it -> it.startsWith(prefix) && !it.endsWith(SelectionRules.IGNORE_FILE))
                    .forEach(it -> ignored.add(real.resolve(it.substring(prefix.length()))));
        }
        return ignored;
    }

    private Watch.Round.Share round(NodeClient client) {
        boolean withdrawn = client.sendIfFound(ZoneApi.show(watch.zoneId()))
                .filter(it -> it.knownState() != ZoneJson.State.WITHDRAWN)
                .isEmpty();
        return switch (watch.next(withdrawn, client.send(ZoneApi.source(name)))) {
            case Watch.Round.Share share -> share;
            case Watch.Round.End(String reason) -> throw new JobEnded(reason);
        };
    }

    /** Without this, a watch whose files do not change would be listed as running long after it has ended. */
    private void checkWhileIdle() {
        checkedAtMillis = polling.elapsedMillis();
        try (NodeClient client = node.connect()) {
            round(client);
        } catch (JobEnded e) {
            throw e;
        } catch (CtlFailure e) {
            // The next round reports a node that does not answer.
        }
    }

    private void attempt(Set<Path> busy, FileEvents events) throws IOException {
        try (NodeClient client = node.connect()) {
            shareWhatIsQuiet(client, new HashSet<>(busy), events);
        } catch (JobEnded e) {
            throw e;
        } catch (CtlFailure e) {
            status.failed(String.valueOf(CheckFailure.ofShare(e).getMessage()));
            retryLater();
        }
    }

    private void retryLater() {
        settling.rescanAt(polling.elapsedMillis() + retryMillis);
        retryMillis = RETRIES.after(retryMillis);
    }

    /** A file that changes during the upload is held back for the rest of this round, so that it cannot stop the others again. */
    private void shareWhatIsQuiet(NodeClient client, Set<Path> busy, FileEvents events) throws IOException {
        for (int restarts = 0; ; restarts++) {
            try {
                share(client, round(client), busy, events);
                return;
            } catch (FileChanged e) {
                if (!busy.add(e.path()) || restarts == MAX_RESTARTS) {
                    throw e;
                }
                pauseAfterBrokenUpload();
            }
        }
    }

    /** The node refuses another upload for the zone until it has noticed that the last one was broken off. */
    static void pauseAfterBrokenUpload() {
        Polling.every(RESTART_PAUSE_MILLIS).pause();
    }

    private void share(NodeClient client, Watch.Round.Share round, Set<Path> busy, FileEvents events)
            throws IOException {
        ShareSource source = round.source();
        try (SharedFiles files = scanner.apply(
                round,
                new ReadPolicy(
                        Optional.of(ReadPolicy.cacheOf(node.data, name)),
                        false,
                        !source.noTimes(),
                        busy,
                        true,
                        true))) {
            events.exclude(excludedFolders(round));
            events.ignore(ignored(files, source.paths()));
            // The scan may have taken minutes.
            if (!round(client).equals(round)) {
                throw new CtlFailure(
                        ExitCode.TRY_LATER, "another command changed the zone's exclusions during this update");
            }
            ZoneJson zone = new ShareUpload(node, client)
                    .run(files, source, options.apply(source), this::print)
                    .value();
            if (zone.knownState() == ZoneJson.State.WAITING
                    || zone.knownState() == ZoneJson.State.UNAVAILABLE
                    || zone.incomplete()) {
                throw new CtlFailure(ExitCode.TRY_LATER, PeerText.plain(String.join(" ", zone.warnings())));
            }
            status.shared(zone.version(), files.skipped().describe());
            if (files.skipped().held().isEmpty()) {
                retryMillis = RETRIES.firstMillis();
            } else {
                // Not every obstacle causes an event when it ends.
                retryLater();
            }
        }
    }

    private void print(ZoneJson stored) {
        ChangesJson changes = stored.changes();
        if (changes != null && !changes.identical()) {
            System.err.println(name + " " + stored.version() + ": "
                    + ChangeText.of(changes.added(), changes.changed(), changes.removed()));
        }
    }
}
