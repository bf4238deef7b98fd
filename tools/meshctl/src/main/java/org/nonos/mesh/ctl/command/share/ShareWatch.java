package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.job.JobEnded;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.job.Watch;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.CheckFailure;
import org.nonos.mesh.ctl.publish.FileChanged;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.watch.FileEvents;
import org.nonos.mesh.ctl.watch.Settling;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Shares the files of a {@link Watch} whenever they have changed and settled. A round that fails is reported and tried again. */
final class ShareWatch {
    private static final long TICK_MILLIS = 100;
    private static final long FIRST_RETRY_MILLIS = 5_000;
    private static final long MAX_RETRY_MILLIS = 300_000;

    private final NodeOptions node;
    private final Watch watch;
    private final String name;
    private final JobReport report;
    private final BiFunction<Watch.Round.Share, ReadPolicy, SharedFiles> scanner;
    private final Function<ShareSource, ShareOptions> options;
    private final Polling polling = Polling.every(TICK_MILLIS);
    private final Settling settling = new Settling();
    private long retryMillis = FIRST_RETRY_MILLIS;
    private long checkedAtMillis;

    ShareWatch(
            NodeOptions node,
            Watch watch,
            JobReport report,
            BiFunction<Watch.Round.Share, ReadPolicy, SharedFiles> scanner,
            Function<ShareSource, ShareOptions> options) {
        this.node = node;
        this.watch = watch;
        this.name = watch.name();
        this.report = report;
        this.scanner = scanner;
        this.options = options;
    }

    /** Ends when the link is withdrawn, or the zone is shared from elsewhere. */
    int run() throws IOException {
        try {
            List<Path> paths;
            try (NodeClient client = node.connect()) {
                paths = round(client).source().paths();
            }
            try (FileEvents events = new FileEvents(paths, settling, polling::elapsedMillis)) {
                System.err.println("watching the files of " + name);
                while (true) {
                    events.check();
                    Optional<Set<Path>> busy = settling.take(polling.elapsedMillis());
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

    private Watch.Round.Share round(NodeClient client) {
        boolean withdrawn = client.sendIfFound(ZoneApi.show(watch.zoneId()))
                .filter(it -> it.knownState() != ZoneJson.State.WITHDRAWN)
                .isEmpty();
        return switch (watch.next(
                withdrawn, client.sendIfFound(ZoneApi.source(name)).orElse(SourceJson.NONE))) {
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
            report.succeeded(share(client, round(client), busy, events).version());
            retryMillis = FIRST_RETRY_MILLIS;
        } catch (JobEnded e) {
            throw e;
        } catch (FileChanged e) {
            settling.changed(e.path(), false, polling.elapsedMillis());
            settling.rescanAt(polling.elapsedMillis());
        } catch (CtlFailure e) {
            String problem = String.valueOf(CheckFailure.ofShare(e).getMessage());
            if (report.failed(problem)) {
                System.err.println(
                        "warning: " + name + " is not up to date, and the update will be retried later: " + problem);
            }
            settling.rescanAt(polling.elapsedMillis() + retryMillis);
            retryMillis = Math.min(2 * retryMillis, MAX_RETRY_MILLIS);
        }
    }

    private ZoneJson share(NodeClient client, Watch.Round.Share round, Set<Path> busy, FileEvents events)
            throws IOException {
        ShareSource source = round.source();
        try (SharedFiles files = scanner.apply(
                round,
                new ReadPolicy(Optional.of(ReadPolicy.cacheOf(node.data, name)), false, !source.noTimes(), busy))) {
            Set<Path> ignored = new HashSet<>(Set.of(FileEvents.real(node.data)));
            if (source.paths().size() == 1) {
                Path root = FileEvents.real(source.paths().getFirst());
                files.preview("").omitted().keySet().stream()
                        .filter(it -> !it.endsWith(SelectionRules.IGNORE_FILE))
                        .forEach(it -> ignored.add(root.resolve(it)));
            }
            events.ignore(ignored);
            // The scan may have taken minutes.
            if (!round(client).equals(round)) {
                throw new CtlFailure(
                        ExitCode.TRY_LATER, "another command changed the zone's exclusions during this update");
            }
            ZoneJson zone = new ShareUpload(node, client)
                    .run(files, source, options.apply(source), stored -> print(stored, busy.size()))
                    .value();
            if (zone.knownState() == ZoneJson.State.WAITING
                    || zone.knownState() == ZoneJson.State.UNAVAILABLE
                    || zone.incomplete()) {
                throw new CtlFailure(ExitCode.TRY_LATER, PeerText.plain(String.join(" ", zone.warnings())));
            }
            return zone;
        }
    }

    private void print(ZoneJson stored, int busy) {
        ChangesJson changes = stored.changes();
        if (changes != null && !changes.identical()) {
            System.err.println(name + " " + stored.version() + ": "
                    + ChangeText.of(changes.added(), changes.changed(), changes.removed())
                    + (busy == 0 ? "" : "; " + ChangeText.files(busy) + " still being written"));
        }
    }
}
