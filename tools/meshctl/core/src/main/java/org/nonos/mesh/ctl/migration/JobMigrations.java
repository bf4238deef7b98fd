package org.nonos.mesh.ctl.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.UnixOwner;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.platform.migration.MigrationRunner;
import org.nonos.mesh.platform.migration.NewerFormatException;

/** Lists the steps for the kept jobs in order. Commands read those while no node runs, so their folder has a format of its own. */
public final class JobMigrations {

    private static final List<Migration<Path>> STEPS = List.of(new CompleteJobs());

    private final Path jobs;
    private final MigrationRunner runner;

    public JobMigrations(Path jobs) {
        this.jobs = jobs;
        this.runner =
                new MigrationRunner(jobs.resolve("format"), STEPS.getLast().format());
    }

    /**
     * Returns whether {@link #run} has work. Root leaves another user's folder alone, because that user could not read what root writes.
     *
     * @throws CtlFailure if a later release has written the jobs
     */
    public boolean isDue() throws IOException {
        try {
            return runner.storedFormat() < runner.currentFormat() && !isRootInForeignFolder();
        } catch (NewerFormatException e) {
            throw new CtlFailure(ExitCode.CONFIG, String.valueOf(e.getMessage()));
        }
    }

    private boolean isRootInForeignFolder() {
        return UnixOwner.ofThisProcess().filter(it -> it.uid() == 0).isPresent()
                && UnixOwner.of(jobs).filter(it -> it.uid() != 0).isPresent();
    }

    /** The caller must hold the lock of the jobs. */
    public void run() throws IOException {
        runner.run(STEPS, jobs);
    }
}
