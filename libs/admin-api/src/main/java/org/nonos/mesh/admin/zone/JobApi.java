package org.nonos.mesh.admin.zone;

import java.time.Duration;
import org.nonos.mesh.admin.PagedList;

/** The watches and follows that commands report to their node. All calls need the admin token. */
public final class JobApi {
    /** A job that is not reported for three such intervals counts as stopped. */
    public static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);

    private JobApi() {}

    /** All of them. */
    public static PagedList<JobJson> list() {
        return new PagedList<>(JobJson.class, "jobs");
    }
}
