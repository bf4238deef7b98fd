package org.nonos.mesh.rollout.writer;

import org.nonos.mesh.admin.zone.JobJson;

/** Tells the node about a job. A notice needs no session, because a job may be a watch, or may have no folder yet or any more. */
public sealed interface JobNotice extends WriterMessage {

    /** Adds the job to the list of jobs, or replaces its entry. */
    record Status(JobJson job) implements JobNotice {}

    /** Takes the job off the list of jobs. */
    record RemoveJob() implements JobNotice {}

    /** Takes the job's folder off the list of follows, and releases its copies. */
    record RemoveFolder() implements JobNotice {}

    /** Tells the publisher that the job's folder no longer follows, if it has ever reported. */
    record SignOff() implements JobNotice {}

    /**
     * Tells the publisher why the job cannot even open its folder. The server is shown as silent, with that reason.
     *
     * @param target is the followed label as the user has typed it
     */
    record CannotWork(String target, String reportAs, String reason) implements JobNotice {

        @Override
        public String toString() {
            return "CannotWork[]";
        }
    }
}
