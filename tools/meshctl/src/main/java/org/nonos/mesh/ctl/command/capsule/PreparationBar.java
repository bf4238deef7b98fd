package org.nonos.mesh.ctl.command.capsule;

import org.nonos.mesh.admin.run.PreparationJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;

/** Shows how far a node is with preparing a program, until it is closed. A program that is ready soon shows nothing. */
final class PreparationBar implements AutoCloseable {
    private static final long POLL_MILLIS = 300;

    private final ProgressBar bar = ProgressBar.logging(Terminal.isInteractive(), "preparing");
    private boolean closed;

    PreparationBar(NodeClient client, String capsuleId) {
        Thread.ofPlatform().daemon().start(() -> follow(client, capsuleId));
    }

    private void follow(NodeClient client, String capsuleId) {
        try {
            for (Thread.sleep(POLL_MILLIS); isOpen(); Thread.sleep(POLL_MILLIS)) {
                draw(client.send(RunApi.preparation(capsuleId)));
            }
        } catch (CtlFailure | InterruptedException e) {
            // The run itself reports any failure.
        }
    }

    private synchronized boolean isOpen() {
        return !closed;
    }

    private synchronized void draw(PreparationJson progress) {
        if (!closed && progress.totalBytes() > 0) {
            bar.update(
                    progress.loadedBytes(),
                    progress.totalBytes(),
                    progress.stage() + " " + Sizes.bytes(progress.totalBytes()));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        bar.clear();
    }
}
