package org.nonos.mesh.ctl.client;

import java.time.Duration;
import org.nonos.mesh.admin.AdminException;

/** The node answered, but one of its layers was not there in time (HTTP 503); asking again later may help. */
public final class LayerUnavailable extends CtlFailure {

    private static final long serialVersionUID = 1;

    private final boolean busy;
    private final Duration retryAfter;

    LayerUnavailable(AdminException.Refused refused) {
        super(ExitCode.FAILED, String.valueOf(refused.getMessage()));
        this.busy = RefusalCode.of(refused) == RefusalCode.LAYER_BUSY;
        this.retryAfter = refused.retryAfter().orElse(Duration.ofSeconds(1));
    }

    Duration retryAfter() {
        return retryAfter;
    }

    /** Whether the layer is there and has too much to do, so that it is worth to wait for it. */
    boolean isBusy() {
        return busy;
    }
}
