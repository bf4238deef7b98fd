package org.nonos.mesh.rollout.writer;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.follow.LabelName;

/** A folder's writer sends these requests to its node. Each is answered with a {@link WriterReply}. */
public sealed interface WriterRequest extends WriterMessage {
    /**
     * Says what is followed, and how the node shows the follow.
     *
     * @param target is the name or link as the user has typed it
     * @param name is present if the target is a name that may be shown
     * @param direct is the user's choice whether lookups skip the relays
     * @param lasting is false for a single round, which the node neither watches, lists nor keeps copies for
     * @param rolling whether the folder takes turns with the label's other servers
     * @param shared whether the target is a shared folder, and not a label that names capsules
     */
    record Subject(
            String jobId,
            String target,
            Optional<LabelName> name,
            Optional<Boolean> direct,
            boolean lasting,
            boolean rolling,
            boolean shared) {

        /** Returns the subject of a shared folder, whose name may not be shown. */
        public Subject asShared(String link) {
            return new Subject(jobId, link, Optional.empty(), direct, lasting, false, true);
        }

        @Override
        public String toString() {
            return "Subject[" + jobId + "]";
        }
    }

    /**
     * Begins a follow with what the folder remembers.
     *
     * @param everyMillis is the mean time between lookups, or 0 if the pauses adapt
     * @param ledger is the stored ledger of approvals
     */
    record Attach(Subject subject, FollowSpec spec, long everyMillis, RolloutState state, byte[] ledger)
            implements WriterRequest {}

    /** Has the node take its next step, or hand that step to the writer. */
    record Advance() implements WriterRequest {}

    /** Gives the rollout's core an input, such as the result of the writer's step. */
    record Report(RolloutInput input) implements WriterRequest {}

    /** Waits up to this long for the node's next lookup. */
    record Await(long millis) implements WriterRequest {}

    /** Shows that the writer is alive. This is the only request besides {@link Detach} that may overlap with another. */
    record Heartbeat() implements WriterRequest {}

    /**
     * Gives the result of the writer's latest look at the running release.
     *
     * @param asked is the number of requests for a fresh report that the node had heard before that look
     * @param problem says why the service is not healthy
     */
    record Checked(long asked, Optional<String> problem) implements WriterRequest {}

    /**
     * Replaces the warning that the folder's reports carry while its release runs.
     *
     * @param failing whether the follow must not count as current
     */
    record Warn(Optional<String> sentence, boolean failing) implements WriterRequest {}

    /** Reads the label now. The status shows a failure. */
    record LookUp(boolean expectsNoNews) implements WriterRequest {}

    /** Checks a release's proof or approvals. {@code next} says whether the folder is about to switch to that release. */
    record Judge(Release release, boolean next) implements WriterRequest {}

    /** Asks whether the folder may return to a capsule that it has held before. */
    record JudgePrevious(Bytes32 capsule) implements WriterRequest {}

    /** Fetches a capsule that has been judged, and gives up when the label no longer needs it. */
    record Fetch(Bytes32 capsule) implements WriterRequest {}

    /** Asks for the digests of the files in a capsule that has been fetched. */
    record Digests(Bytes32 capsule) implements WriterRequest {}

    /**
     * Ends the follow, and sends its last report.
     *
     * @param silentAfterMillis says how soon the publisher takes the folder for silent
     * @param failure is present if an error of the disk has ended the writer
     */
    record Detach(long silentAfterMillis, Optional<String> failure) implements WriterRequest {}
}
