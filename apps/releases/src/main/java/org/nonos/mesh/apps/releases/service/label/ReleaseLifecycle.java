package org.nonos.mesh.apps.releases.service.label;

import java.time.Duration;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.sharing.service.zone.ZoneThreads;
import org.nonos.mesh.kit.local.LocalServer;
import org.springframework.context.SmartLifecycle;

/** Starts the sending of reports and the review of releases. Both end when the threads of the zones are closed. */
final class ReleaseLifecycle implements SmartLifecycle {
    private static final Duration REPORT_TICK = Duration.ofSeconds(1);
    private static final Duration RELEASE_REVIEW = Duration.ofMinutes(1);

    private final ReleaseService releases;
    private final ReportService reports;
    private final ZoneThreads threads;
    private volatile boolean running;

    ReleaseLifecycle(ReleaseService releases, ReportService reports, ZoneThreads threads) {
        this.releases = releases;
        this.reports = reports;
        this.threads = threads;
    }

    @Override
    public void start() {
        running = true;
        threads.repeat(reports.sender()::tick, REPORT_TICK);
        threads.repeat(releases::review, RELEASE_REVIEW);
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** This phase lies between that of the zones and that of the follows. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE + 111;
    }
}
