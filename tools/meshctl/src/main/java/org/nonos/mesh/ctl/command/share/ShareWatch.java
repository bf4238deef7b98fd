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
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.publish.FileChanged;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.watch.FileEvents;
import org.nonos.mesh.ctl.watch.Settling;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Shares a zone's remembered source whenever it has changed and settled. A round that fails is reported and tried again. */
final class ShareWatch {
    private static final long TICK_MILLIS = 100;
    private static final long FIRST_RETRY_MILLIS = 5_000;
    private static final long MAX_RETRY_MILLIS = 300_000;

    private final NodeOptions node;
    private final String name;
    private final String zoneId;
    private final JobReport report;
    private final BiFunction<ShareSource, ReadPolicy, SharedFiles> scanner;
    private final Function<ShareSource, ShareOptions> options;
    private final Polling polling = Polling.every(TICK_MILLIS);
    private final Settling settling = new Settling();
    private long retryMillis = FIRST_RETRY_MILLIS;

    ShareWatch(
            NodeOptions node,
            String name,
            String zoneId,
            JobReport report,
            BiFunction<ShareSource, ReadPolicy, SharedFiles> scanner,
            Function<ShareSource, ShareOptions> options) {
        this.node = node;
        this.name = name;
        this.zoneId = zoneId;
        this.report = report;
        this.scanner = scanner;
        this.options = options;
    }

    /** Ends when the link is withdrawn, or the zone is shared from elsewhere. */
    int run() throws IOException {
        try {
            List<Path> paths;
            try (NodeClient client = node.connect()) {
                paths = source(client).paths();
            }
            try (FileEvents events = new FileEvents(paths, settling, polling::elapsedMillis)) {
                System.err.println("watching the files of " + name);
                while (true) {
                    events.check();
                    Optional<Set<Path>> busy = settling.take(polling.elapsedMillis());
                    if (busy.isPresent()) {
                        attempt(paths, busy.get(), events);
                    }
                    polling.pause();
                }
            }
        } catch (CtlFailure e) {
            report.failed(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private ShareSource source(NodeClient client) {
        if (client.sendIfFound(ZoneApi.show(zoneId))
                .filter(it -> it.knownState() != ZoneJson.State.WITHDRAWN)
                .isEmpty()) {
            throw new Ended("the link of " + name + " was withdrawn");
        }
        return new ShareSource(List.of(), List.of(), false)
                .after(new ShareUpload(node, client).remembered(name), false);
    }

    private void attempt(List<Path> paths, Set<Path> busy, FileEvents events) throws IOException {
        try (NodeClient client = node.connect()) {
            ShareSource source = source(client);
            if (!source.paths().equals(paths)) {
                throw new Ended(name + " has been shared from another source");
            }
            report.succeeded(share(client, source, busy, events).version());
            retryMillis = FIRST_RETRY_MILLIS;
        } catch (Ended e) {
            throw e;
        } catch (FileChanged e) {
            settling.changed(e.path(), false, polling.elapsedMillis());
            settling.rescanAt(polling.elapsedMillis());
        } catch (CtlFailure e) {
            String problem = String.valueOf(SharedFiles.reworded(e).getMessage());
            if (report.failed(problem)) {
                System.err.println("warning: " + name + " is not up to date, trying again later: " + problem);
            }
            settling.rescanAt(polling.elapsedMillis() + retryMillis);
            retryMillis = Math.min(2 * retryMillis, MAX_RETRY_MILLIS);
        }
    }

    private ZoneJson share(NodeClient client, ShareSource source, Set<Path> busy, FileEvents events)
            throws IOException {
        try (SharedFiles files = scanner.apply(
                source,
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
            if (!source(client).equals(source)) {
                throw new CtlFailure(ExitCode.TRY_LATER, "its source or exclusions were changed meanwhile");
            }
            ZoneJson zone = new ShareUpload(node, client)
                    .run(files, source, options.apply(source), stored -> print(stored, busy.size()))
                    .value();
            if (zone.knownState() == ZoneJson.State.WAITING || zone.knownState() == ZoneJson.State.UNAVAILABLE) {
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

    private static final class Ended extends CtlFailure {
        private static final long serialVersionUID = 1;

        Ended(String cause) {
            super(ExitCode.NOT_FOUND, cause + ", so the watch has ended");
        }
    }
}
