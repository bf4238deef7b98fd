package org.nonos.mesh.ctl.client;

import java.time.Duration;
import org.nonos.mesh.admin.AdminException;

/** The node answered, but one of its layers was not there in time (HTTP 503); asking again later may help. */
public final class LayerUnavailable extends CtlFailure {

    private static final long serialVersionUID = 1;

    private final boolean busy;
    private final Duration retryAfter;

    LayerUnavailable(AdminException.Refused refused) {
        this(
                String.valueOf(refused.getMessage()),
                RefusalCode.of(refused.code()) == RefusalCode.LAYER_BUSY,
                refused.retryAfter().orElse(Duration.ofSeconds(1)));
    }

    LayerUnavailable(String sentence, boolean busy, Duration retryAfter) {
        super(ExitCode.FAILED, sentence);
        this.busy = busy;
        this.retryAfter = retryAfter;
    }

    Duration retryAfter() {
        return retryAfter;
    }

    /** Whether the layer is there and has too much to do, so that it is worth to wait for it. */
    boolean isBusy() {
        return busy;
    }
}
