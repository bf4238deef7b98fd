package org.nonos.mesh.gateway.follow;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.Mailbox;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.report.ReportedLabel;
import org.nonos.mesh.zone.FollowerReport;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.rollout.ReportComposer;

/** Submits the reports of the sites and seeds that have the option {@code report}, and signs off those that no longer have it. */
public final class FollowReporter {
    private static final String PREFIX = "follow:";

    private final ZoneContext context;
    private final NodeRoles roles;
    private final Supplier<String> hostName;
    private final Consumer<String> log;
    private final Map<String, Reporting> reporting = new HashMap<>();
    private volatile boolean ended;

    public FollowReporter(ZoneContext context, NodeRoles roles, Supplier<String> hostName, Consumer<String> log) {
        this.context = context;
        this.roles = roles;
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
            wanted.forEach((key, follow) ->
                    reporting.computeIfAbsent(key, _ -> new Reporting()).update(follow));
            roles.reportSender().retire(it -> it.startsWith(PREFIX) && !wanted.containsKey(it));
        } catch (ZoneFailure _) {
            // The disk refuses writes or the node is stopping. The next tick tries again.
        }
    }

    /** Sends each follow's last report, after which it counts as silent. The reports travel in parallel, and the call waits for all of them. */
    public void end(List<FollowStatus> follows) {
        ended = true;
        Mailbox<FollowStatus> finished = context.executor().newMailbox();
        for (FollowStatus follow : follows) {
            context.executor().execute(() -> {
                try {
                    lastReport(follow).ifPresent(it -> submit(follow.spec(), it, OptionalLong.of(0)));
                } finally {
                    finished.put(follow);
                }
            });
        }
        follows.forEach(_ -> finished.take(Intervals.MINUTE));
    }

    private synchronized Optional<FollowerReport> lastReport(FollowStatus follow) {
        return Optional.ofNullable(reporting.get(PREFIX + follow.name()))
                .filter(_ -> follow.spec().reportAs().isPresent())
                .map(it -> it.compose(follow));
    }

    private final class Reporting {
        private final ReportComposer composer = new ReportComposer();
        private final AtomicBoolean sending = new AtomicBoolean();
        private final String host = hostName.get();
        private Optional<String> logged = Optional.empty();

        FollowerReport compose(FollowStatus follow) {
            FollowSpec spec = follow.spec();
            return composer.compose(
                    spec.reportAs().filter(it -> !it.isEmpty()).orElse(host), spec.action(), follow.rollout());
        }

        void update(FollowStatus follow) {
            FollowerReport report = compose(follow);
            if (sending.compareAndSet(false, true)) {
                context.executor().execute(() -> {
                    try {
                        Optional<String> problem = ended ? logged : submit(follow.spec(), report, OptionalLong.empty());
                        if (!problem.equals(logged)) {
                            logged = problem;
                            log.accept(follow.name() + ": " + problem.orElse("Its reports arrive again."));
                        }
                    } finally {
                        sending.set(false);
                    }
                });
            }
        }
    }

    private Optional<String> submit(FollowSpec spec, FollowerReport report, OptionalLong nextInMillis) {
        try {
            ZoneLink link = spec.link()
                    .orElseGet(() -> roles.resolver().linkOf(spec.name().zone().text()));
            return roles.reportSender()
                    .submit(
                            PREFIX + spec.name().text(),
                            new ReportedLabel(link, spec.name().label()),
                            report,
                            nextInMillis);
        } catch (ZoneFailure e) {
            return Optional.of("The follow cannot report. " + e.sentence());
        }
    }
}
