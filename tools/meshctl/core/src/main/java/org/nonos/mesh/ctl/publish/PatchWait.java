package org.nonos.mesh.ctl.publish;

import java.util.Optional;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.rollout.NewReleaseJson;
import org.nonos.mesh.admin.rollout.PatchProgressJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.rollout.follow.LabelName;

/** Shows the progress of the patches that a node makes before it moves a label. */
public record PatchWait(NodeClient client, boolean showsBars) {
    private static final long POLL_MILLIS = 1_000;

    /** Has the patches of an upload made in short requests, which no proxy cuts off. Returns the reason if one is missing. */
    public Optional<String> prepare(LabelName name, NewReleaseJson release, boolean all) {
        try (ProgressBar bar = ProgressBar.logging(showsBars, "patching")) {
            while (true) {
                PatchProgressJson progress = client.send(RolloutApi.preparePatches(name.text(), release, !all));
                if (progress.finished()) {
                    return Optional.ofNullable(progress.problem());
                }
                show(bar, progress);
            }
        } catch (CtlFailure e) {
            // The same cause also fails the move, whose message names the published capsule.
            return Optional.empty();
        }
    }

    /** Sends a request that moves a label, and shows the node's progress until it is answered. */
    public <T> Answer<T> during(Call<T> move) {
        Thread watcher = Thread.startVirtualThread(this::watch);
        try {
            return client.exchange(move);
        } finally {
            stop(watcher);
        }
    }

    private static void stop(Thread watcher) {
        watcher.interrupt();
        try {
            watcher.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watch() {
        Polling polling = Polling.every(POLL_MILLIS);
        try (ProgressBar bar = ProgressBar.logging(showsBars, "patching")) {
            while (true) {
                polling.pause();
                show(bar, client.send(RolloutApi.patchProgress()));
            }
        } catch (CtlFailure _) {
            // The move has ended.
        }
    }

    private static void show(ProgressBar bar, PatchProgressJson progress) {
        if (progress.finished()) {
            bar.clear();
        } else if (progress.queued()) {
            bar.update(0, 0, "waiting for the patches of another release");
        } else {
            bar.update(
                    progress.doneBytes(),
                    progress.totalBytes(),
                    100 * progress.doneBytes() / Math.max(1, progress.totalBytes()) + " %");
        }
    }
}
