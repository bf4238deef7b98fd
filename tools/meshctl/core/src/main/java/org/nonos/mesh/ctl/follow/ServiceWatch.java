package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.WriterRequest;

/**
 * Looks at a release that has settled, at intervals with {@code --health} and whenever a publisher asks for a fresh report. The node answers
 * such a request only after this look, so neither a killed command nor a dead service confirms a rollout.
 */
final class ServiceWatch {

    private static final long INTERVAL_MILLIS = Duration.ofSeconds(10).toMillis();

    /** Any holder of the link can ask for reports, so her requests cause at most one look in this time. */
    private static final long MIN_INTERVAL_MILLIS = Duration.ofSeconds(1).toMillis();

    /** Does the rollout's work that is due. */
    @FunctionalInterface
    interface Work {
        long run() throws IOException, InterruptedException;
    }

    private final FolderRollout.Parts parts;
    private final NodeDriver node;
    private final HookRunner hooks;
    private long answered;
    private long lookedAtMillis = Long.MIN_VALUE / 2;

    ServiceWatch(FolderRollout.Parts parts, NodeDriver node, HookRunner hooks) {
        this.parts = parts;
        this.node = node;
        this.hooks = hooks;
    }

    /** Does the work and then looks if that is due. Returns the milliseconds until it should be called again. */
    long after(Work work) throws IOException, InterruptedException {
        long idleMillis = work.run();
        if (node.loss().isPresent() || untilDueMillis() > 0) {
            return node.loss().isPresent() ? idleMillis : Math.min(idleMillis, untilDueMillis());
        }
        long asked = node.asked();
        // A recheck would also repeat a hook that has failed, so a request causes one only while all is well.
        if (asked != answered && node.status().phase() == RolloutStatus.Phase.CURRENT) {
            node.report(new RolloutInput.Recheck());
            idleMillis = work.run();
        }
        Optional<Release> running =
                node.status().accepted().filter(_ -> parts.folder().isAcknowledged());
        node.tell(new WriterRequest.Checked(asked, running.isPresent() ? problemOf(running.get()) : Optional.empty()));
        answered = asked;
        lookedAtMillis = parts.clocks().get().steadyMillis();
        return Math.min(idleMillis, untilDueMillis());
    }

    private Optional<String> problemOf(Release running) throws InterruptedException {
        try {
            return hooks.healthProblem(running)
                    .map(it -> "the service is not healthy, because " + it
                            + "; restart or repair the service on its server");
        } catch (IOException e) {
            return Optional.of(HealthCheck.SUBJECT + "cannot be run: " + PeerText.plain(FileTrouble.sentence(e)));
        }
    }

    private long untilDueMillis() {
        if (node.asked() == answered && parts.terms().hooks().health().isEmpty()) {
            return Long.MAX_VALUE;
        }
        return lookedAtMillis
                + (node.asked() == answered ? INTERVAL_MILLIS : MIN_INTERVAL_MILLIS)
                - parts.clocks().get().steadyMillis();
    }
}
