package org.nonos.mesh.apps.releases.follow;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.report.ReportSender;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.ZoneLink;

/** Submits the reports of the sites and seeds that have the option {@code report}, and signs off those that no longer have it. */
public final class FollowReporter {
    static final String PREFIX = "follow:";

    private final ZoneContext context;
    private final ReportService reports;
    private final Supplier<String> hostName;
    private final Consumer<String> log;
    private final Map<String, FollowReports> reporting = new HashMap<>();

    public FollowReporter(ZoneContext context, ReportService reports, Supplier<String> hostName, Consumer<String> log) {
        this.context = context;
        this.reports = reports;
        this.hostName = hostName;
        this.log = log;
    }

    /** One thread calls this about every second with all follows of the node. It waits for no other node. */
    public synchronized void tick(List<FollowStatus> follows) {
        Map<String, FollowStatus> wanted = follows.stream()
                .filter(it -> it.spec().reportAs().isPresent())
                .collect(Collectors.toMap(it -> PREFIX + it.name(), it -> it));
        reporting.keySet().retainAll(wanted.keySet());
        try {
            wanted.forEach((key, follow) -> reporting
                    .computeIfAbsent(key, _ -> new FollowReports(context, this::submit, hostName.get(), log))
                    .update(follow));
            reports.sender().retire(it -> it.startsWith(PREFIX) && !wanted.containsKey(it));
        } catch (ZoneFailure _) {
            // The disk refuses writes or the node is stopping. The next tick tries again.
        }
    }

    /**
     * Sends each follow's last report, after which it counts as silent. The reports travel in parallel, and the call waits for all of them.
     *
     * @param ofFolders send the last reports of the folders
     */
    public void end(List<FollowStatus> follows, Stream<Runnable> ofFolders) {
        try {
            runAll(Stream.concat(follows.stream().flatMap(this::lastReport), ofFolders)
                    .toList());
        } catch (ZoneFailure _) {
            // The node has stopped without waiting for an unreachable mesh. The follows fall silent after their
            // timeout.
        }
    }

    private void runAll(List<Runnable> tasks) {
        Mailbox<Runnable> finished = context.executor().newMailbox();
        for (Runnable task : tasks) {
            context.executor().execute(() -> {
                try {
                    task.run();
                } finally {
                    finished.put(task);
                }
            });
        }
        tasks.forEach(_ -> finished.take(Intervals.MINUTE));
    }

    private synchronized Stream<Runnable> lastReport(FollowStatus follow) {
        return Optional.ofNullable(reporting.get(PREFIX + follow.name())).stream()
                .map(it -> () -> it.end(follow, 0, Optional.empty()));
    }

    private Optional<String> submit(FollowSpec spec, FollowerReport report, OptionalLong nextInMillis) {
        ZoneLink link = spec.link()
                .orElseGet(() ->
                        reports.roles().resolver().linkOf(spec.name().zone().text()));
        return reports.sender()
                .submit(
                        PREFIX + spec.name().text(),
                        new ReportedLabel(link, spec.name().label()),
                        new ReportSender.Manner(spec.terms().listed(), spec.live()),
                        report,
                        nextInMillis);
    }
}
