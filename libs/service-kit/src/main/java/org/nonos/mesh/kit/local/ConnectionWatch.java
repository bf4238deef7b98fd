package org.nonos.mesh.kit.local;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.concurrent.Executor;
import org.nonos.mesh.protocol.layer.Layer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the channel to a layer in another process connected, and logs one line when that layer goes or returns.
 *
 * <p>gRPC alone waits up to two minutes between attempts, which suits a remote server but not a restarted container.
 */
final class ConnectionWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionWatch.class);

    /** Services start in any order, so a layer that has never answered is reported only after this many retries. */
    static final int QUIET_RETRIES = 30;

    private final Layer layer;
    private final ManagedChannel channel;
    private final Executor afterPause;
    private int quietRetries = QUIET_RETRIES;
    private boolean reportedMissing;
    private boolean retryScheduled;

    /** @param afterPause runs a task after the pause between two attempts */
    ConnectionWatch(Layer layer, ManagedChannel channel, Executor afterPause) {
        this.layer = layer;
        this.channel = channel;
        this.afterPause = afterPause;
    }

    /** Follows the channel's state until the channel is shut down. */
    void watch() {
        ConnectivityState state = channel.getState(true);
        if (state != ConnectivityState.SHUTDOWN) {
            update(state);
            channel.notifyWhenStateChanged(state, this::watch);
        }
    }

    private synchronized void update(ConnectivityState state) {
        if (state == ConnectivityState.READY) {
            if (reportedMissing) {
                LOG.info("The {} layer at {} is reachable again.", layer.id(), channel.authority());
            }
            reportedMissing = false;
            quietRetries = 0;
        } else if (state == ConnectivityState.TRANSIENT_FAILURE) {
            if (!reportedMissing && quietRetries == 0) {
                reportedMissing = true;
                LOG.warn(
                        "The {} layer at {} cannot be reached. Check that its service is running.",
                        layer.id(),
                        channel.authority());
            }
            if (!retryScheduled) {
                retryScheduled = true;
                afterPause.execute(this::retry);
            }
        }
    }

    private synchronized void retry() {
        retryScheduled = false;
        quietRetries = Math.max(0, quietRetries - 1);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            update(ConnectivityState.TRANSIENT_FAILURE);
            // This also looks the layer's name up again.
            channel.resetConnectBackoff();
        }
    }
}
