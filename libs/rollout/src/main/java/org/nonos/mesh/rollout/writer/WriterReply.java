package org.nonos.mesh.rollout.writer;

import java.util.Optional;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.Work;

/**
 * Answers a {@link WriterRequest}. The writer stores the state and the ledger with its folder before it acts on the reply.
 *
 * @param work is the step that the writer must take and report
 * @param millis is the time until more work is due after {@code Advance}, and the expiry of the approvals after {@code Judge}
 * @param failure says why the node has refused or failed to do what was asked
 * @param asked counts the requests for a fresh report, which the writer answers with {@code Checked}
 * @param waitsFor says why a prepared release does not get its turn
 * @param digests is empty unless the request was {@code Digests}
 * @param readId is the node's latest read of a shared folder, from which the writer downloads the files
 */
public record WriterReply(
        RolloutStatus status,
        byte[] ledger,
        Optional<Work> work,
        long millis,
        Optional<RolloutFailure> failure,
        long asked,
        Optional<String> waitsFor,
        byte[] digests,
        Optional<String> readId) {
    /** Returns this reply, or throws its failure. */
    public WriterReply orThrow() {
        if (failure.isPresent()) {
            throw failure.get();
        }
        return this;
    }
}
