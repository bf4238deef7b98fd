package org.nonos.mesh.ctl.command.share;

import java.util.UUID;
import org.nonos.mesh.admin.zone.CancellationJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Terminal;

/** Cancels a share at its node if the command is interrupted before {@link #close}. */
final class Cancellation implements AutoCloseable {
    /** As a shell reports Ctrl-C. */
    private static final int INTERRUPTED = 130;

    final String id = UUID.randomUUID().toString();
    private final NodeOptions node;
    private final Thread hook = new Thread(this::cancel);
    private boolean over;

    Cancellation(NodeOptions node) {
        this.node = node;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private synchronized void cancel() {
        if (!over) {
            over = true;
            try (NodeClient client = node.connect()) {
                System.err.println((Terminal.isInteractive() ? "\n" : "") + describe(client.send(ZoneApi.cancel(id))));
            } catch (CtlFailure e) {
                System.err.println(
                        "warning: the share could not be cancelled, and the node may go on with it; see mesh zone list. "
                                + e.getMessage());
            }
        }
    }

    /** Returns whether the user has interrupted the command. */
    synchronized boolean isRequested() {
        return over || Thread.currentThread().isInterrupted();
    }

    private static String describe(CancellationJson result) {
        if (!result.undone()) {
            return "too late to cancel: the version is stored, and readers may get it. mesh zone list shows its link; mesh withdraw ends the link, and mesh zone restore shares an earlier version again";
        }
        return "cancelled; nothing was shared";
    }

    /** Throws if the share was cancelled, so that no link is printed for it. */
    @Override
    public synchronized void close() {
        if (Thread.interrupted()) {
            cancel();
            Thread.currentThread().interrupt();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
            cancel();
        }
        if (over) {
            throw new CtlFailure(INTERRUPTED, "interrupted");
        }
        over = true;
    }
}
