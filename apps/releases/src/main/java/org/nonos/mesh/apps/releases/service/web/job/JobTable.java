package org.nonos.mesh.apps.releases.service.web.job;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.bound.BoundedMap;

/** The last report of each job. Commands repeat theirs, so nothing is stored on disk. */
public final class JobTable {
    private static final int MAX_JOBS = 256;
    private static final int MAX_CHARS = 4_096;
    private static final long SILENT_MILLIS = 3 * JobApi.REPORT_INTERVAL.toMillis();

    private record Report(JobJson job, long atMillis) {}

    private final ZoneContext context;
    private final Map<String, Report> reports = new BoundedMap<>(MAX_JOBS);

    JobTable(ZoneContext context) {
        this.context = context;
    }

    public synchronized void put(JobJson job) {
        if (Stream.of(job.jobId(), job.kind(), job.subject(), job.version(), job.problem())
                .anyMatch(it -> it.length() > MAX_CHARS)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "A job's fields may have up to " + MAX_CHARS + " characters each.");
        }
        reports.put(job.jobId(), new Report(job, context.steadyMillis()));
    }

    public synchronized void remove(String id) {
        reports.remove(id);
    }

    /** A kept job stays listed when its command has gone. */
    synchronized List<JobJson> all() {
        reports.values().removeIf(it -> isSilent(it) && !it.job().kept());
        return reports.values().stream()
                .map(it -> isSilent(it) && it.job().problem().isEmpty() ? stopped(it.job()) : it.job())
                .toList();
    }

    private boolean isSilent(Report report) {
        return context.steadyMillis() - report.atMillis() > SILENT_MILLIS;
    }

    private static JobJson stopped(JobJson job) {
        return new JobJson(
                job.jobId(),
                job.kind(),
                job.subject(),
                true,
                job.version(),
                job.succeededAtMillis(),
                "It does not run; mesh service install starts it, or sudo systemctl enable --now sovereign-mesh-jobs if it is a job of root.");
    }
}
